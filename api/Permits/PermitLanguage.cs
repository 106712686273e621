namespace Actors.Api.Permits;

/// <summary>Chooses the response language for the staff permit endpoints.</summary>
internal static class PermitLanguage
{
    public const string Area = "console";

    public static Language GetStaffLanguage(this HttpContext http) => http.GetLanguage(Area);
}
