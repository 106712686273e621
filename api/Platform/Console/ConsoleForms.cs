namespace Actors.Api.StaffConsole;

/// <summary>Reads the forms that are posted to the console over HTTP, such as the sign-in form.</summary>
internal static class ConsoleForms
{
    /// <summary>Returns the request's form, or null if the body is not a valid form.</summary>
    public static async Task<IFormCollection?> ReadAsync(HttpRequest request)
    {
        try
        {
            return request.HasFormContentType ? await request.ReadFormAsync(request.HttpContext.RequestAborted) : null;
        }
        catch (Exception exception) when (exception is InvalidDataException or IOException or NotSupportedException)
        {
            return null;
        }
    }

    /// <summary>Over plain HTTP, a proxy that rewrites Host makes the console's own forms look cross-site.</summary>
    public static IResult RejectCrossSite() =>
        Problem.Forbidden.ToResult(
            Translatable(
                "Cross-site sign-in is not allowed. Use the console's sign-in page. If you did, a proxy has changed "
                    + "the Host header: make it pass on the browser’s, including the port, or set Public:Url."
            )
        );

    /// <summary>
    /// Returns the URL to open after sign-in. To prevent open redirects, any URL outside the console is replaced with
    /// /console.
    /// </summary>
    public static string GetSafeReturnUrl(string? next) =>
        next is not null
        && next.StartsWith("/console/", StringComparison.Ordinal)
        && next.All(character => character is > ' ' and <= '~')
            ? next
            : "/console";
}
