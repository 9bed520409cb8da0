/** A link as a file has it. Other nodes can stand alone. */
export interface Edge {
  readonly from: string;
  readonly to: string;
  readonly delay: number | null;
}

/** The nodes that a file declares, in order, and its edges. */
export interface Edges {
  readonly nodes: readonly string[];
  readonly edges: readonly Edge[];
}
