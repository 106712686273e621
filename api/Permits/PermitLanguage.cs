namespace Actors.Api.Permits;

/// <summary>Chooses the response language for the staff permit endpoints.</summary>
internal static class PermitLanguage
{
    public const string TranslationArea = "console";

    public static Language GetStaffLanguage(this HttpContext http) => http.GetLanguage(TranslationArea);

    /// <summary>
    /// Returns the language of a workbook or an email preview: the requested one if it is available, or else
    /// the default language. The browser's preferences are ignored, because macros refer to worksheets by name and a
    /// preview must show the email that is sent.
    /// </summary>
    public static Language GetDocumentLanguage(this HttpContext http, string? requested, string? area) =>
        Languages.Find(requested, area)
        ?? http.RequestServices.GetRequiredService<OrganisationProvider>().Current.DefaultLanguage;
}
