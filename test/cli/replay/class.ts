export const crash = (name: string) => `x\nc\ntype ${name}\nenter\ng\ntype 3s\nenter\n`;

const mark = (text: string) => `b\ntype ${text}\nenter\n`;

/** The first crash is harmless, and the second one makes the greeting fail. */
const CLASS = `${mark('Start')}${crash('greeter-2')}${mark('One | | Why?')}t\n${crash('greeter-1')}${mark('Two')}`;

export const CLASS_FILES = {
  'few.yaml': `system: greeters
nodes: 3
duration: 4s
script: { at: 2s, greet: { node: greeter-0, target: 1 } }
expect: [{ all are up: always }]
`,
  class: `${CLASS}q\n`,
};

/** The command line that presses the keys of a file, and records the lecture. */
export const teachingLine = (keys: string, file: string) =>
  `few.yaml --at 1s --keys ${keys} --cast a.cast --force --record ${file}.recording`;

/** What a command that reads one run says about this lecture. */
export const PARTS = 'uses only part 2 (crash greeter-1), and leaves out part 1 (crash greeter-2)';
