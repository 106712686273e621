using Actors.Api.Operations;
using Microsoft.AspNetCore.Http.Features;

namespace Actors.Api.StaffConsole;

/// <summary>
/// The download of a backup. It accepts only a console session, because an API key cannot sign in again.
/// </summary>
internal static class BackupDownloadEndpoint
{
    public const string PagePath = "/console/backups";

    public static string SignInAgainPath => SessionService.SignInPath + QueryString.Create("next", PagePath);

    public static void MapBackupDownload(this IEndpointRouteBuilder app) =>
        app.MapGet($"{PagePath}/{{name}}", DownloadAsync)
            .WithAuditAction(PlatformAudit.DownloadBackup)
            .RequireScope(Scopes.Admin)
            .WithMetadata(new RequiresSession())
            .ExcludeFromDescription();

    private static async Task<IResult> DownloadAsync(
        HttpContext http,
        Caller caller,
        BackupActions backups,
        string name
    )
    {
        if (!await backups.HasJustSignedInAsync(SessionService.GetSessionId(http.User), http.RequestAborted))
        {
            return Results.Redirect(SignInAgainPath);
        }

        if (!http.IsHeadRequest())
        {
            await backups.DownloadAsync(caller, name, OpenOutput, http.RequestAborted);
        }

        return Results.Empty;

        Stream OpenOutput()
        {
            http.Features.GetRequiredFeature<IHttpBodyControlFeature>().AllowSynchronousIO = true;
            http.Response.ContentType = "application/octet-stream";
            http.Response.Headers.ContentDisposition = $"attachment; filename=\"{name}\"";
            return http.Response.Body;
        }
    }
}
