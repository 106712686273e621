/** Whether this is an iPhone or an iPad. An iPad claims to be a Mac, but Macs have no touch screen. */
export const isIos = (): boolean =>
  /iPhone|iPad|iPod/.test(navigator.userAgent) ||
  (/Macintosh/.test(navigator.userAgent) && navigator.maxTouchPoints > 1);

/** Whether the page was opened from the Home Screen of an iPhone or iPad. */
export const isIosHomeScreenApp = (): boolean =>
  isIos() && (navigator as { standalone?: boolean }).standalone === true;
