using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Problems;

/// <summary>A kind of problem by which outcomes become answers (RFC 9457); those that all routes share are its static members.</summary>
/// <param name="Code">What programs compare; stable.</param>
/// <param name="Title">What people read.</param>
/// <param name="French">The title in the French console, for problems that staff meet there.</param>
/// <param name="Russian">The same for the pages of printing.</param>
internal sealed record Problem(string Code, int Status, string Title, string? French = null, string? Russian = null)
{
    public static readonly Problem Malformed = new("malformed", 400, "The request could not be read.");
    public static readonly Problem Invalid = new("invalid", 400, "The request has values that are not allowed.");
    public static readonly Problem Unauthenticated = new("unauthenticated", 401, "A valid token is needed.");
    public static readonly Problem MissingScope = new("missing_scope", 403, "The token lacks a scope.");
    public static readonly Problem Forbidden = new("forbidden", 403, "This is not allowed.");
    public static readonly Problem NotFound = new("not_found", 404, "There is nothing here.");
    public static readonly Problem MethodNotAllowed = new(
        "method_not_allowed",
        405,
        "This address does not know the method."
    );
    public static readonly Problem NotAcceptable = new("not_acceptable", 406, "No representation of this kind exists.");
    public static readonly Problem RequestTimeout = new(
        "request_timeout",
        408,
        "The request's body did not end in time."
    );
    public static readonly Problem Conflict = new("conflict", 409, "The state has changed meanwhile.");
    public static readonly Problem Stale = new("stale", 412, "The version is not the current one.");
    public static readonly Problem TooLarge = new("too_large", 413, "The request is too large.");
    public static readonly Problem UnsupportedType = new("unsupported_type", 415, "The body's type is not supported.");
    public static readonly Problem TooManyAttempts = new("too_many_misses", 429, "Too many wrong guesses from here.");
    public static readonly Problem HeadersTooLarge = new(
        "headers_too_large",
        431,
        "The request's headers are too large."
    );
    public static readonly Problem Internal = new(
        "internal",
        500,
        "Something went wrong here; the trace id helps to find it."
    );
    public static readonly Problem Unavailable = new("unavailable", 503, "The service cannot answer now; try again.");
    private const string TypePrefix = "urn:actors:problem:";

    private static readonly Problem[] All =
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

    /// <summary>The body, without trace id: the writer adds it.</summary>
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

    /// <summary>The general refusal of a status that the framework chose.</summary>
    public static Problem OfStatus(int status) =>
        Array.Find(All, problem => problem.Status == status)
        ?? (status >= 500 ? Internal with { Status = status } : Malformed with { Status = status });
}

/// <summary>Problems from outside an endpoint.</summary>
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

/// <summary>What texts in bodies may look like, for <see cref="System.ComponentModel.DataAnnotations.RegularExpressionAttribute"/>.</summary>
internal static class Patterns
{
    public const string Line = @"\P{Cc}*";
    public const string Lines = @"[\P{Cc}\n\r\t]*";
    public const string LineWords = "{0} has characters that cannot be shown.";
    public const string Id = "[A-Za-z0-9_-]*";
    public const string IdWords = "{0} may have A-Z, a-z, 0-9, - and _.";

    /// <summary>An address of the web, or a path of the page's own site; never <c>javascript:</c>.</summary>
    public const string Link = @"(/(?!/)|(?i:https?)://[^/?#\s]).*|";
    public const string LinkWords = "{0} must be an http or https address, or a path that begins with one slash.";
}

/// <summary>Ends what was asked for with a problem: an answer over HTTP, a message of a hub, a text on a page.</summary>
/// <param name="detail">What exactly, and what to do; null where the problem's title says it.</param>
/// <param name="members">Further members of the answer.</param>
internal sealed class ProblemException(
    Problem problem,
    string? detail = null,
    params (string Name, object? Value)[] members
) : Exception(detail ?? problem.Title)
{
    /// <param name="errors">What is wrong, by the names of the values.</param>
    public ProblemException(Dictionary<string, string[]> errors)
        : this(Problem.Invalid, errors.Values.First()[0], ("errors", errors)) { }

    public Problem Problem { get; } = problem;

    public string? Detail { get; } = detail;

    public IReadOnlyList<(string Name, object? Value)> Members { get; } = members;

    /// <summary>The detail in the French console.</summary>
    public string? French { get; init; }

    /// <summary>The detail on the Russian pages of printing.</summary>
    public string? Russian { get; init; }

    /// <summary>Checks the validation attributes of a body's own properties: only endpoints have that done for them.</summary>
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
