export class Limits {}
export namespace Limits {
  export const periodUs = 3e6;
}
