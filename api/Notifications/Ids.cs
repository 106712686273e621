using Microsoft.AspNetCore.Http.Features;

namespace Actors.Api.Notifications;

/// <summary>Validates the user and group ids that callers supply.</summary>
internal static class Ids
{
    /// <summary>Finishes decoding a user or group id that was bound from the path.</summary>
    /// <remarks>
    /// Kestrel does not decode %2F in a path, so the IDs <c>a/b</c> and <c>a%2Fb</c> produce the same route value. To
    /// tell them apart, this method decodes the ID from the raw URL. That is unnecessary if the request line has an
    /// absolute URL (RFC 9112, section 3.2.2), because Kestrel does decode %2F in that case.
    /// </remarks>
    public static string DecodeRouteId(HttpContext http, string id)
    {
        var target = http.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget;
        if (id.Contains("%2F", StringComparison.OrdinalIgnoreCase) && target.StartsWith('/'))
        {
            var segmentIndex = Array.IndexOf(http.Request.Path.Value!.Split('/'), id);
            var rawSegments = target.Split('?')[0].Split('/');
            return Uri.UnescapeDataString(rawSegments[segmentIndex]);
        }

        return id;
    }

    /// <summary>Returns the id if it is a valid user or group id.</summary>
    /// <param name="field">The name of the parameter that the error refers to.</param>
    /// <exception cref="ProblemException">The id is invalid.</exception>
    public static string EnsureValid(string? id, string field = "id") =>
        IsValidUserOrGroupId(id)
            ? id!
            : throw ProblemException.ForField(field, Translatable("An ID must be 1 to 128 characters on one line."));

    /// <summary>Returns whether the text is a valid user or group id.</summary>
    public static bool IsValidUserOrGroupId(string? id) => id is { Length: > 0 and <= 128 } && !id.Any(char.IsControl);
}
