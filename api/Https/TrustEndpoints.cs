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

    private static IResult CreatePage(HttpContext http, string fingerprint) =>
        SmallPage.IsFrench(http)
            ? CreatePage(
                http,
                "Faire confiance à ce serveur",
                "Le navigateur n'ouvre la caméra que sur un site de confiance. Une seule fois, sur ce téléphone :",
                "Télécharger le certificat",
                [
                    "<b>Android</b> : Paramètres › Sécurité › Chiffrement et identifiants › Installer un certificat › Certificat CA, puis choisir le fichier téléchargé.",
                    "<b>iPhone, iPad</b> : autoriser le téléchargement, puis Réglages › Général › VPN et gestion de l'appareil › installer le profil ; enfin Réglages › Général › Informations › Réglages des certificats : l'activer.",
                    "<b>Ordinateur</b> : l'importer dans les autorités du navigateur ou du système.",
                ],
                "Cette page est venue sans chiffrement : avant de faire confiance au certificat, comparez son empreinte SHA-256, que le téléphone montre dans les détails, avec celle qu'affiche le terminal du serveur. Si elles diffèrent, arrêtez-vous là.",
                fingerprint,
                "Ce certificat ne vaut que pour cette machine et pour les réseaux privés. Retirez-le quand vous n'en avez plus besoin."
            )
            : CreatePage(
                http,
                "Trust this server",
                "A browser opens the camera on trusted sites only. Once, on this phone:",
                "Download the certificate",
                [
                    "<b>Android</b>: Settings › Security › Encryption &amp; credentials › Install a certificate › CA certificate, then choose the downloaded file.",
                    "<b>iPhone, iPad</b>: allow the download, then Settings › General › VPN &amp; Device Management › install the profile; last, Settings › General › About › Certificate Trust Settings: switch it on.",
                    "<b>Computer</b>: import it into the browser's or the system's authorities.",
                ],
                "This page came unencrypted: before you trust the certificate, compare its SHA-256 fingerprint, which the phone shows among the details, with the one on the server's terminal. If they differ, stop here.",
                fingerprint,
                "This certificate is good for this machine and for private networks only. Remove it when you need it no more."
            );

    private static IResult CreatePage(
        HttpContext http,
        string title,
        string introduction,
        string linkText,
        string[] steps,
        string warning,
        string fingerprint,
        string footer
    ) =>
        SmallPage.Create(
            http,
            title,
            $"""
            <p>{introduction}</p>
            <p><a class="go" href="/ca.crt" download>{linkText}</a></p>
            <ul>{string.Concat(steps.Select(step => $"<li>{step}</li>"))}</ul>
            <p>{warning}</p>
            <p><code>{fingerprint.Replace(":", ":<wbr>", StringComparison.Ordinal)}</code></p>
            <p>{footer}</p>
            """
        );
}
