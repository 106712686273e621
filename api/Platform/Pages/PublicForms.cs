using Microsoft.AspNetCore.WebUtilities;

namespace Actors.Api.Pages;

/// <summary>Protects and reads the forms that visitors post without an account, a cookie or a script.</summary>
public static class PublicForms
{
    /// <summary>It fits 2,000 characters of any script, each of which takes up to nine bytes.</summary>
    private const int MaxBodyBytes = 20 << 10;

    /// <summary>Refuses posts from other sites, and shows a browser the errors of a post as a page.</summary>
    public static RouteGroupBuilder WithPublicForms(this RouteGroupBuilder group) =>
        group.WithMetadata(new FormMarker()).AddEndpointFilter(RejectCrossSiteAsync).ExcludeFromDescription();

    /// <summary>Lets the websites that an administrator has listed show these pages in a frame.</summary>
    /// <remarks>Never use it for a page that a secret link opens, because a frame can disguise its buttons.</remarks>
    public static RouteGroupBuilder AllowEmbedding(this RouteGroupBuilder group) =>
        group.AddEndpointFilter(
            (context, next) =>
            {
                var http = context.HttpContext;
                var origins = http.RequestServices.GetRequiredService<OrganisationProvider>().Current.EmbeddingOrigins;
                if (!origins.IsEmpty)
                {
                    SecurityHeaders.AllowFraming(http.Response, origins);
                }

                return next(context);
            }
        );

    /// <summary>Reads the body as URL-encoded fields. Unlike ASP.NET Core's reader, it never stores a file.</summary>
    public static Task<IFormCollection> ReadAsync(HttpContext http) =>
        RequestBodies.ReadAsync<IFormCollection>(http, MaxBodyBytes, body => new FormCollection(
            QueryHelpers.ParseQuery(Encoding.UTF8.GetString(body))
        ));

    internal static bool IsBrowserPost(HttpContext http, Endpoint? endpoint) =>
        endpoint?.Metadata.GetMetadata<FormMarker>() is not null && http.AcceptsPage();

    /// <summary>Another site could otherwise use its visitors' addresses to evade the limits per network.</summary>
    private static async ValueTask<object?> RejectCrossSiteAsync(
        EndpointFilterInvocationContext context,
        EndpointFilterDelegate next
    )
    {
        var http = context.HttpContext;
        var sessions = http.RequestServices.GetRequiredService<SessionService>();
        if (HttpMethods.IsPost(http.Request.Method) && sessions.IsCrossSite(http.Request))
        {
            return Problem.Forbidden.ToResult(
                Translatable("The form was sent from another site. Open our own page, and send it from there.")
            );
        }

        // With no-referrer, browsers post "Origin: null". This policy also keeps secret paths out of the Referer.
        http.Response.Headers["Referrer-Policy"] = "strict-origin";
        return await next(context);
    }

    private sealed record FormMarker;
}
