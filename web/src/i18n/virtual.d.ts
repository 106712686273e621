/**
 * A module that the build generates. It lists the languages offered in one area, such as `print`. Their
 * catalogs contain only the texts used by the importing module and its imports.
 */
declare module 'virtual:catalogs/*' {
  const languages: readonly import('./catalog').OfferedLanguage[];
  export default languages;
}
