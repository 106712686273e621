namespace Actors.Api.Hosting;

/// <summary>Sets the Content Security Policy and the other security headers of responses.</summary>
internal static class SecurityHeaders
{
    private const string StyleDirective = "style-src 'self'";
    private const string FramingDirective = "frame-ancestors 'none'";

    // The QR decoder needs 'wasm-unsafe-eval'. Its web worker, and images that pages generate, need blob: URLs.
    private const string Policy =
        "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; "
        + StyleDirective
        + "; img-src 'self' blob: data:; media-src 'self' blob:; "
        + "connect-src 'self'; worker-src 'self' blob:; manifest-src 'self'; font-src 'self'; object-src 'none'; "
        + "base-uri 'none'; form-action 'self'; "
        + FramingDirective;

    /// <summary>
    /// Relaxes two security headers for the console. The Content Security Policy allows the <c>base</c> element, which
    /// Blazor needs. The referrer policy becomes <c>same-origin</c>. With <c>no-referrer</c>, browsers would post forms
    /// with <c>Origin: null</c>, which looks like a cross-site request.
    /// </summary>
    public static void SetForConsole(IHeaderDictionary headers)
    {
        headers.ContentSecurityPolicy = Policy.Replace("base-uri 'none'", "base-uri 'self'", StringComparison.Ordinal);
        headers["Referrer-Policy"] = "same-origin";
    }

    /// <summary>Returns a Content Security Policy that also allows the given inline style sheet.</summary>
    public static string GetPolicyWithInlineStyle(string sheet)
    {
        var hash = Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(sheet)));
        return Policy.Replace(StyleDirective, $"{StyleDirective} 'sha256-{hash}'", StringComparison.Ordinal);
    }

    /// <summary>Lets these origins show the response in a frame, even if it becomes an error page.</summary>
    public static void AllowFraming(HttpResponse response, ImmutableArray<string> origins) =>
        response.OnStarting(() =>
        {
            var policy = response.Headers.ContentSecurityPolicy.FirstOrDefault() ?? Policy;
            var directive = $"frame-ancestors {string.Join(' ', origins)}";
            response.Headers.ContentSecurityPolicy = policy.Replace(
                FramingDirective,
                directive,
                StringComparison.Ordinal
            );
            return Task.CompletedTask;
        });

    public static void UseSecurityHeaders(this IApplicationBuilder app) =>
        app.Use(
            (context, next) =>
            {
                // Set the headers just before the response is sent, because the exception handler clears any that were
                // set earlier.
                context.Response.OnStarting(
                    static state =>
                    {
                        var headers = ((HttpContext)state).Response.Headers;
                        headers.TryAdd("Content-Security-Policy", Policy);
                        // Forbid caching by default, because most responses contain personal data or keys. Static files
                        // and public routes set their own Cache-Control header.
                        headers.TryAdd("Cache-Control", "no-store");
                        ForbidRewritingOfPages(headers);
                        headers.TryAdd("X-Content-Type-Options", "nosniff");
                        // The UUIDs in page URLs are secrets and must not leak through the Referer header.
                        headers.TryAdd("Referrer-Policy", "no-referrer");
                        headers.TryAdd(
                            "Permissions-Policy",
                            "camera=(self), microphone=(), geolocation=(), payment=(), usb=()"
                        );
                        headers.TryAdd("Cross-Origin-Opener-Policy", "same-origin");
                        return Task.CompletedTask;
                    },
                    context
                );
                return next(context);
            }
        );

    /// <summary>Asks proxies not to minify a page, which removes Blazor's comments and breaks style hashes.</summary>
    private static void ForbidRewritingOfPages(IHeaderDictionary headers)
    {
        if (headers.ContentType.ToString().StartsWith("text/html", StringComparison.Ordinal))
        {
            headers.CacheControl = $"{headers.CacheControl}, no-transform";
        }
    }
}
