using Actors.Api.Operations;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.StaffConsole;

/// <summary>
/// The download of a backup. It accepts only a console session, because an API key cannot sign in again.
/// </summary>
/// <remarks>
/// A passphrase comes in the body of a form, so that it is in no URL, and the browser still streams the answer to a file.
/// </remarks>
internal static class BackupDownloadEndpoint
{
    public const string PagePath = "/console/backups";

    private const int MaxFormBytes = 16_384;

    public static string SignInAgainPath => SessionService.SignInPath + QueryString.Create("next", PagePath);

    public static void MapBackupDownload(this IEndpointRouteBuilder app) =>
        app.MapMethods($"{PagePath}/{{name}}", [HttpMethods.Get, HttpMethods.Post], DownloadAsync)
            .WithAuditAction(PlatformAudit.DownloadBackup)
            .RequireScope(Scopes.Admin)
            .WithMetadata(new RequiresSession(), new RequestSizeLimitAttribute(MaxFormBytes))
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

        if (backups.AsksForPassphrase && !HttpMethods.IsPost(http.Request.Method))
        {
            return Results.Redirect(PagePath);
        }

        if (!http.IsHeadRequest())
        {
            var form = await ConsoleForms.ReadAsync(http.Request);
            var typed = (form?["passphrase"].FirstOrDefault() ?? "", form?["repeated"].FirstOrDefault() ?? "");
            await backups.DownloadAsync(caller, name, typed, OpenOutput, http.RequestAborted);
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
