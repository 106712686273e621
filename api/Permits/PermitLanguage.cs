namespace Actors.Api.Permits;

/// <summary>Chooses the language of the texts in the responses of the staff routes.</summary>
internal static class PermitLanguage
{
    public const string Area = "console";

    public static Language GetStaffLanguage(this HttpContext http) => http.GetLanguage(Area);
}
