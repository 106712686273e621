using System.Net;

namespace Actors.Api.Https;

/// <summary>Serves the local CA certificate and its installation instructions. Requires <c>--https</c>.</summary>
internal static class TrustEndpoints
{
    public static void MapTrustEndpoints(this WebApplication app)
    {
        if (!app.Services.GetRequiredService<HttpsOptions>().Enabled)
        {
            return;
        }

        app.MapGet("/ca.crt", (LocalCertificate certificate) =>
            {
                _ = certificate.Current;
                return Results.File(certificate.AuthorityPath, "application/x-x509-ca-cert", "actors-ca.crt");
            })
            .ExcludeFromDescription();
        app.MapGet("/ca", (HttpContext http, LocalCertificate certificate) =>
                CreatePage(http, certificate.AuthorityFingerprint)
            )
            .ExcludeFromDescription();
    }

    private static IResult CreatePage(HttpContext http, string fingerprint)
    {
        var language = http.GetLanguage("scanner");
        var introduction = language.L(
            "Browsers allow camera access only on trusted sites. " + "Install this certificate once on this device."
        );
        var download = language.L("Download the certificate");
        var android = language.L(
            "Go to Settings › Security › Encryption & credentials › Install a "
                + "certificate › CA certificate, then choose the downloaded file."
        );
        var apple = language.L(
            "Allow the download. Install the profile in Settings › General › VPN & Device Management. "
                + "Then turn it on in Settings › General › About › Certificate Trust Settings."
        );
        var computer = language.L("Import it as a certificate authority in your browser or operating system.");
        var steps =
            FormatStep("Android", android)
            + FormatStep("iPhone, iPad", apple)
            + FormatStep(language.L("Computer"), computer);
        var warning = language.L(
            "This page is not encrypted. Before you trust the certificate, compare "
                + "the SHA-256 fingerprint in its details with the one shown in the "
                + "server’s terminal. If they differ, do not continue."
        );
        var footer = language.L(
            "This certificate is valid only for this server and for private "
                + "networks. Remove it when you no longer need it."
        );
        return SmallPage.Create(
            http,
            language,
            language.L("Trust this server"),
            $"""
            <p>{WebUtility.HtmlEncode(introduction)}</p>
            <p><a class="go" href="/ca.crt" download>{WebUtility.HtmlEncode(download)}</a></p>
            <ul>{steps}</ul>
            <p>{WebUtility.HtmlEncode(warning)}</p>
            <p><code translate="no">{fingerprint.Replace(":", ":<wbr>", StringComparison.Ordinal)}</code></p>
            <p>{WebUtility.HtmlEncode(footer)}</p>
            """
        );
    }

    private static string FormatStep(string device, string instructions) =>
        $"<li><b>{WebUtility.HtmlEncode(device)}</b><br>{WebUtility.HtmlEncode(instructions)}</li>";
}
