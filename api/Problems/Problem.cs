using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Problems;

/// <summary>An RFC 9457 problem type. The static members are the types that all routes share.</summary>
/// <param name="Code">The stable, machine-readable error code.</param>
/// <param name="Title">The human-readable summary.</param>
/// <param name="French">The French title, for problems that appear in the console.</param>
/// <param name="Russian">The Russian title, for problems that appear on the printing pages.</param>
internal sealed record Problem(string Code, int Status, string Title, string? French = null, string? Russian = null)
{
    public static readonly Problem Malformed = new("malformed", 400, "The request could not be read.");
    public static readonly Problem Invalid = new("invalid", 400, "The request has values that are not allowed.");
    public static readonly Problem Unauthenticated = new("unauthenticated", 401, "A valid token is needed.");
    public static readonly Problem MissingScope = new("missing_scope", 403, "The token lacks a scope.");
    public static readonly Problem Forbidden = new("forbidden", 403, "This is not allowed.");
    public static readonly Problem NotFound = new("not_found", 404, "The resource was not found.");
    public static readonly Problem MethodNotAllowed = new(
        "method_not_allowed",
        405,
        "The resource does not support this HTTP method."
    );
    public static readonly Problem NotAcceptable = new("not_acceptable", 406, "No accepted media type is available.");
    public static readonly Problem RequestTimeout = new(
        "request_timeout",
        408,
        "The request body was not received in time."
    );
    public static readonly Problem Conflict = new("conflict", 409, "The request conflicts with the current state.");
    public static readonly Problem Stale = new("stale", 412, "The version is out of date.");
    public static readonly Problem TooLarge = new("too_large", 413, "The request is too large.");
    public static readonly Problem UnsupportedType = new("unsupported_type", 415, "The content type is not supported.");
    public static readonly Problem TooManyAttempts = new("too_many_misses", 429, "Too many failed attempts.");
    public static readonly Problem HeadersTooLarge = new(
        "headers_too_large",
        431,
        "The request headers are too large."
    );
    public static readonly Problem Internal = new(
        "internal",
        500,
        "An internal error occurred. Use the trace id to find it in the logs."
    );
    public static readonly Problem Unavailable = new("unavailable", 503, "The service is unavailable. Retry later.");
    private const string TypePrefix = "urn:actors:problem:";

    private static readonly Problem[] s_all =
    [
        Malformed,
        Unauthenticated,
        Forbidden,
        NotFound,
        MethodNotAllowed,
        NotAcceptable,
        RequestTimeout,
        Conflict,
        Stale,
        TooLarge,
        UnsupportedType,
        TooManyAttempts,
        HeadersTooLarge,
        Internal,
        Unavailable,
    ];

    /// <summary>Creates the response body. <see cref="ProblemWriter"/> adds the trace id.</summary>
    public ProblemDetails ToDetails(string? detail = null) => Fill(new ProblemDetails { Detail = detail });

    public IResult ToResult(string? detail = null) => Results.Problem(ToDetails(detail));

    public IResult ToResult(IDictionary<string, string[]> errors) =>
        Results.Problem(Fill(new HttpValidationProblemDetails(errors)));

    public T Fill<T>(T details)
        where T : ProblemDetails
    {
        details.Status = Status;
        details.Title = Title;
        details.Type = TypePrefix + Code;
        details.Extensions["code"] = Code;
        return details;
    }

    /// <summary>Returns the generic problem for a status code that ASP.NET Core produced.</summary>
    public static Problem FromStatus(int status)
    {
        if (Array.Find(s_all, problem => problem.Status == status) is { } known)
        {
            return known;
        }

        var fallback = status >= StatusCodes.Status500InternalServerError ? Internal : Malformed;
        return fallback with { Status = status };
    }
}

/// <summary>Writes problem details from middleware and other code outside an endpoint.</summary>
internal static class HttpContextExtensions
{
    public static async Task WriteProblemAsync(
        this HttpContext context,
        Problem problem,
        string? detail = null,
        params (string Name, object? Value)[] members
    )
    {
        context.Response.StatusCode = problem.Status;
        var details = problem.ToDetails(detail);
        foreach (var (name, value) in members)
        {
            details.Extensions[name] = value;
        }

        await context
            .RequestServices.GetRequiredService<IProblemDetailsService>()
            .WriteAsync(new ProblemDetailsContext { HttpContext = context, ProblemDetails = details });
    }
}

/// <summary>Patterns and error messages for <see cref="RegularExpressionAttribute"/> on request bodies.</summary>
internal static class Patterns
{
    public const string Line = @"\P{Cc}*";
    public const string Lines = @"[\P{Cc}\n\r\t]*";
    public const string LineMessage = "{0} must not contain control characters.";
    public const string Id = "[A-Za-z0-9_-]*";
    public const string IdMessage = "{0} may contain only A-Z, a-z, 0-9, - and _.";

    /// <summary>An HTTP or HTTPS URL, a same-site path, or empty. It never matches <c>javascript:</c>.</summary>
    public const string Link = @"(/(?!/)|(?i:https?)://[^/?#\s]).*|";
    public const string LinkMessage = "{0} must be an http or https address, or a path that begins with one slash.";
}

/// <summary>Rejects an operation. The problem becomes an HTTP response, a hub error or a console message.</summary>
/// <param name="detail">What is wrong and how to fix it; null if the problem's title is enough.</param>
/// <param name="members">Extension members to add to the problem details.</param>
internal sealed class ProblemException(
    Problem problem,
    string? detail = null,
    params (string Name, object? Value)[] members
) : Exception(detail ?? problem.Title)
{
    /// <summary>Creates a validation problem.</summary>
    /// <param name="errors">The error messages by field name.</param>
    public ProblemException(Dictionary<string, string[]> errors)
        : this(Problem.Invalid, errors.Values.First()[0], ("errors", errors)) { }

    public Problem Problem { get; } = problem;

    public string? Detail { get; } = detail;

    public IReadOnlyList<(string Name, object? Value)> Members { get; } = members;

    /// <summary>The French detail, for the console.</summary>
    public string? French { get; init; }

    /// <summary>The Russian detail, for the printing pages.</summary>
    public string? Russian { get; init; }

    /// <summary>
    /// Validates the attributes on a body's top-level properties. ASP.NET Core does this only for endpoint parameters.
    /// </summary>
    public static void ThrowIfInvalid(object body)
    {
        var results = new List<ValidationResult>();
        if (!Validator.TryValidateObject(body, new ValidationContext(body), results, validateAllProperties: true))
        {
            throw new ProblemException(
                results
                    .GroupBy(
                        result => JsonNamingPolicy.CamelCase.ConvertName(result.MemberNames.FirstOrDefault("")),
                        result => result.ErrorMessage ?? ""
                    )
                    .ToDictionary(errors => errors.Key, errors => errors.ToArray())
            );
        }
    }
}
