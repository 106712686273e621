export { formatCalendarDate, formatDateTime, getLocale } from './dates';
export { translateElements } from './elements';
export { getDateFormat, getNumberFormat } from './formats';
export { formatNumber, getLanguage, L, N, P } from './translate';
