/** Former names of the exports of `peerscope/protocol`. Programs that use them keep compiling. */
import type {
  CheckResult,
  HistoryEntry,
  MachineEnvironment,
  OperationMessage,
  ProtocolTypes,
  ResponseContext,
  ResponseTable,
  ResponseText,
  RichText,
  SceneNode,
} from '../../sim/protocol.ts';

/** @deprecated Use `ResponseText`. */
export type Answer = ResponseText;

/** @deprecated Use `ResponseTable`. */
export type AnswerTable = ResponseTable;

/** @deprecated Use `ResponseContext`. */
export type Asked<P extends ProtocolTypes> = ResponseContext<P>;

/** @deprecated Use `CheckResult`. */
export type Finding = CheckResult;

/** @deprecated Use `OperationMessage`. */
export type Leg = OperationMessage;

/** @deprecated Use `HistoryEntry`. */
export type Recorded<Operation, Outcome> = HistoryEntry<Operation, Outcome>;

/** @deprecated Use `SceneNode`. */
export type SceneMark = SceneNode;

/** @deprecated Use `MachineEnvironment`. */
export type Surroundings<P extends ProtocolTypes> = MachineEnvironment<P>;

/** @deprecated Use `RichText`. */
export type Words = RichText;
