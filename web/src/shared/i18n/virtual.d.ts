/**
 * The build generates these modules. For example, `virtual:catalogs/print` lists the languages of the print
 * page. Each catalog holds only the texts that the importing page uses.
 */
declare module 'virtual:catalogs/*' {
  const languages: readonly import('./catalog').OfferedLanguage[];
  export default languages;
}
