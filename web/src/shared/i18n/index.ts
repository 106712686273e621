export { isolatePhoneNumbers } from './bidi';
export { formatCalendarDate, formatDateTime, getDateFormat } from './dates';
export { translateElements } from './elements';
export { getNumberFormat } from './formats';
export { formatNumber, getLanguage, isolate, joinFacts, L, N, P } from './translate';
