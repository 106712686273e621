using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Problems;

/// <summary>An RFC 9457 problem type. The static members are the types that all routes share.</summary>
/// <param name="Code">The stable, machine-readable error code.</param>
/// <param name="Title">The human-readable summary.</param>
public sealed record Problem(string Code, int Status, LocalizableText Title)
{
    public static readonly Problem Malformed = new("malformed", 400, Translatable("The request could not be read."));
    public static readonly Problem Invalid = new(
        "invalid",
        400,
        Translatable("The request has values that are not allowed.")
    );
    public static readonly Problem Unauthenticated = new(
        "unauthenticated",
        401,
        Translatable("A valid token is needed.")
    );
    public static readonly Problem MissingScope = new("missing_scope", 403, Translatable("The token lacks a scope."));
    public static readonly Problem Forbidden = new("forbidden", 403, Translatable("This is not allowed."));
    public static readonly Problem NotFound = new("not_found", 404, Translatable("The resource was not found."));
    public static readonly Problem MethodNotAllowed = new(
        "method_not_allowed",
        405,
        Translatable("The resource does not support this HTTP method.")
    );
    public static readonly Problem NotAcceptable = new(
        "not_acceptable",
        406,
        Translatable("No accepted media type is available.")
    );
    public static readonly Problem RequestTimeout = new(
        "request_timeout",
        408,
        Translatable("The request body was not received in time.")
    );
    public static readonly Problem Conflict = new(
        "conflict",
        409,
        Translatable("The request conflicts with the current state.")
    );
    public static readonly Problem StaleVersion = new("stale", 412, Translatable("The version is out of date."));
    public static readonly Problem TooLarge = new("too_large", 413, Translatable("The request is too large."));
    public static readonly Problem UnsupportedType = new(
        "unsupported_type",
        415,
        Translatable("The content type is not supported.")
    );
    public static readonly Problem TooManyAttempts = new(
        "too_many_misses",
        429,
        Translatable("Too many failed attempts.")
    );
    public static readonly Problem HeadersTooLarge = new(
        "headers_too_large",
        431,
        Translatable("The request headers are too large.")
    );
    public static readonly Problem Internal = new(
        "internal",
        500,
        Translatable("An internal error occurred. Use the trace id to find it in the logs.")
    );
    public static readonly Problem Unavailable = new(
        "unavailable",
        503,
        Translatable("The service is unavailable. Retry later.")
    );

    /// <summary>
    /// The detail of <see cref="Internal"/> when memory has run out. The status is not 503, because clients would
    /// repeat the request that used it up.
    /// </summary>
    internal static readonly LocalizableText OutOfMemoryText = Translatable(
        "The server ran out of memory. Ask your administrator to give it more, or try again with less data at a "
            + "time, for example by splitting a file."
    );

    /// <summary>A limit has refused this caller. On the wire, it is <see cref="Unavailable"/>.</summary>
    public static readonly Problem Busy = Unavailable with { IsRefusal = true };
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
        StaleVersion,
        TooLarge,
        UnsupportedType,
        TooManyAttempts,
        HeadersTooLarge,
        Internal,
        Unavailable,
    ];

    /// <summary>Whether the service is working in spite of the status, so that it is not counted as a fault.</summary>
    public bool IsRefusal { get; private init; }

    /// <summary>Creates the response body. <see cref="ProblemWriter"/> translates it and adds the trace id.</summary>
    public ProblemDetails ToDetails(LocalizableText? detail = null)
    {
        var details = new ProblemDetails();
        ApplyTo(details);
        new ProblemTexts(Title, detail, IsRefusal).AttachTo(details);
        return details;
    }

    public IResult ToResult(LocalizableText? detail = null) => Results.Problem(ToDetails(detail));

    /// <summary>Sets the status, type and code of a response body.</summary>
    public void ApplyTo(ProblemDetails details)
    {
        details.Status = Status;
        details.Type = TypePrefix + Code;
        details.Extensions["code"] = Code;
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
