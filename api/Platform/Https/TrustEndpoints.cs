namespace Actors.Api.Https;

/// <summary>Serves the local CA certificate and its installation instructions.</summary>
internal static class TrustEndpoints
{
    public const string PagePath = "/ca";
    public const string CertificatePath = "/ca.crt";

    /// <summary>Maps the routes for <c>--https</c>. <see cref="LocalNetworkListener"/> needs none.</summary>
    public static void MapTrustEndpoints(this IEndpointRouteBuilder app)
    {
        if (app.ServiceProvider.GetRequiredService<HttpsOptions>().Enabled)
        {
            app.MapGet(CertificatePath, GetCertificate).ExcludeFromDescription();
            app.MapGet(PagePath, GetPage).ExcludeFromDescription();
        }
    }

    /// <summary>Returns the page's URL for <c>--https</c>, or null if no port serves plain HTTP.</summary>
    public static string? FindPageUrl(IEnumerable<BindingAddress> bindings, MachineNames names) =>
        bindings.FirstOrDefault(binding => binding.Scheme == "http") is { } plain
            ? $"http://{names.ReachableHost}:{plain.Port}{PagePath}"
            : null;

    public static IResult GetCertificate(LocalCertificate certificate)
    {
        _ = certificate.Current;
        return Results.File(certificate.AuthorityPath, "application/x-x509-ca-cert", "actors-ca.crt");
    }

    public static IResult GetPage(HttpContext http, LocalCertificate certificate) =>
        TrustPage.Create(http.GetPublicLanguage(), certificate.AuthorityFingerprint);
}
