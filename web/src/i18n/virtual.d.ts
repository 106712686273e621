/** The languages that are offered in an area, with the texts of the importing module and of its imports. */
declare module 'virtual:catalogs/*' {
  const languages: readonly import('./catalog').OfferedLanguage[];
  export default languages;
}
