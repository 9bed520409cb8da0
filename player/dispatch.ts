/** Which function handles which action. A new action is a line in `action.ts` and a case here. */

import type { Refusal, SessionAction } from './action.ts';
import { compare } from './compare/actions.ts';
import type { SessionContext } from './context.ts';
import type { LessonController } from './lesson/controller.ts';
import * as playback from './playback/actions.ts';
import * as branches from './playback/branch-actions.ts';
import * as recording from './recording/actions.ts';
import * as edits from './recording/edit-actions.ts';
import { playStep } from './steps/actions.ts';
import * as view from './view/actions.ts';

/** These leave a recorded run. */
const NEEDS_CODE: readonly SessionAction['kind'][] = ['without', 'whatIf', 'repeat', 'operate', 'switchTo', 'compare'];

/** @returns why the action was refused, if the user can correct that; otherwise null. */
export function dispatch(context: SessionContext, lesson: LessonController, action: SessionAction): Refusal | null {
  const obstacle = NEEDS_CODE.includes(action.kind) ? branches.explainNoBranches(context.options.plan) : null;
  if (obstacle !== null) {
    context.feedback.notify(obstacle, 'warn');
    return null;
  }
  switch (action.kind) {
    // Time
    case 'play':
      playback.play(context, action);
      return null;
    case 'pause':
      playback.pause(context);
      return null;
    case 'setSpeed':
      playback.setSpeed(context, action.speed);
      return null;
    case 'step':
      playback.step(context, action.events);
      return null;
    case 'goTo':
      playback.goToTime(context, action.timeUs, action.slackUs);
      return null;
    case 'goToEvent':
      playback.goToEvent(context, action.event, action.thenUs);
      return null;
    case 'goToMarker':
      playback.goToMarker(context, action.direction, action.which);
      return null;
    case 'goToBookmark':
      playback.goToBookmark(context, action.index);
      return null;
    case 'halt':
      playback.halt(context);
      return null;
    // View
    case 'select':
      context.selected = action.peer;
      return null;
    case 'showDetails':
      context.isDetailed = action.isDetailed;
      return null;
    case 'showFiles':
      context.showsFiles = action.isShown;
      return null;
    case 'follow':
      view.followNext(context);
      return null;
    case 'hold':
      view.hold(context, action.answer);
      return null;
    case 'playStep':
      playStep(context, action.direction);
      return null;
    case 'why':
      view.explain(context, action);
      return null;
    case 'dismiss':
      context.explainer.dismiss();
      return null;
    // Branches
    case 'without':
      branches.branchWithoutCause(context, action.cause);
      if (action.closesExplanation) context.explainer.dismiss();
      return null;
    case 'whatIf':
      return branches.whatIf(context, action);
    case 'repeat': {
      branches.repeat(context, action.injections);
      const { notice } = context.feedback;
      for (const next of action.after ?? []) dispatch(context, lesson, next);
      context.feedback.notice = notice;
      return null;
    }
    case 'operate':
      return branches.operate(context, action);
    case 'switchTo':
      branches.switchTo(context, action.timeline);
      return null;
    case 'compare':
      compare(context, action.timeline);
      return null;
    case 'closeAlert':
      context.feedback.clear();
      return null;
    case 'deleteBranch':
      edits.deleteBranch(context, action.timeline);
      return null;
    // Files and lessons
    case 'save':
      return recording.saveScenario(context, action);
    case 'bookmark':
      edits.addBookmark(context, action);
      return null;
    case 'editBookmark':
      edits.editBookmark(context, action);
      return null;
    case 'deleteBookmark':
      edits.deleteBookmark(context, action.index);
      return null;
    case 'record':
      return recording.record(context, action);
    case 'lesson':
      lesson.perform(action.step);
      return null;
  }
}
