namespace Actors.Api.Https;

/// <summary>Serves the local CA certificate and its installation instructions. Requires <c>--https</c>.</summary>
internal static class TrustEndpoints
{
    public static void MapTrustEndpoints(this IEndpointRouteBuilder app)
    {
        if (!app.ServiceProvider.GetRequiredService<HttpsOptions>().Enabled)
        {
            return;
        }

        app.MapGet("/ca.crt", (LocalCertificate certificate) =>
            {
                _ = certificate.Current;
                return Results.File(certificate.AuthorityPath, "application/x-x509-ca-cert", "actors-ca.crt");
            })
            .ExcludeFromDescription();
        app.MapGet("/ca", IResult (HttpContext http, LocalCertificate certificate) =>
                TrustPage.Create(http.GetPublicLanguage(), certificate.AuthorityFingerprint)
            )
            .ExcludeFromDescription();
    }
}
