/** The views that a scan does not need. They load as one file after the start, and the service worker stores it. */
export { DoorsView } from './doors/doors-view';
export { ReviewList } from './history/review-list';
export { RollView } from './roll/roll-view';
