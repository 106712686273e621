namespace Actors.Api.Permits;

/// <summary>Chooses the response language for the staff permit endpoints.</summary>
internal static class PermitLanguage
{
    public const string TranslationArea = "console";

    public static Language GetStaffLanguage(this HttpContext http) => http.GetLanguage(TranslationArea);
}
