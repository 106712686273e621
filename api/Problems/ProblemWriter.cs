using System.Diagnostics;
using System.Net.Mime;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Diagnostics;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Mvc;
using Microsoft.Net.Http.Headers;

namespace Actors.Api.Problems;

/// <summary>Configures error handling, so that every error is returned as problem details (RFC 9457).</summary>
internal static class ProblemServices
{
    public const string RetryAfterSeconds = "2";

    public static void AddProblems(this IServiceCollection services)
    {
        services.AddSingleton<IProblemDetailsWriter, ProblemWriter>();
        services.AddProblemDetails();
        services.AddExceptionHandler<OutageLog>();
        services.AddValidation();

        // The exception lets the response report where the body is invalid.
        services.Configure<RouteHandlerOptions>(options => options.ThrowOnBadRequest = true);
    }

    public static void UseProblems(this IApplicationBuilder app)
    {
        app.UseExceptionHandler(
            new ExceptionHandlerOptions
            {
                StatusCodeSelector = GetStatusCode,
                // Only unexpected exceptions are logged as errors. The response is enough for the expected ones.
                SuppressDiagnosticsCallback = context =>
                    GetStatusCode(context.Exception) != StatusCodes.Status500InternalServerError,
            }
        );
        app.UseStatusCodePages(async pages =>
        {
            var http = pages.HttpContext;
            await http
                .RequestServices.GetRequiredService<IProblemDetailsService>()
                .WriteAsync(
                    new ProblemDetailsContext
                    {
                        HttpContext = http,
                        ProblemDetails = { Status = http.Response.StatusCode },
                    }
                );
        });
    }

    /// <summary>Rejects compressed bodies, to prevent decompression bombs, and unknown charsets.</summary>
    /// <remarks>Must come after routing.</remarks>
    public static void UseEncodingValidation(this IApplicationBuilder app) =>
        app.Use(
            (context, next) =>
            {
                if (
                    context.Request.Headers.ContentEncoding is [{ Length: > 0 } encoding, ..]
                    && !encoding.Equals("identity", StringComparison.OrdinalIgnoreCase)
                )
                {
                    context.Response.Headers.AcceptEncoding = "identity";
                    return context.WriteProblemAsync(
                        Problem.UnsupportedType,
                        "Compressed request bodies are not supported. Send the body without Content-Encoding."
                    );
                }

                // ASP.NET Core would return 500 for a JSON body in an unknown charset.
                var bindsBody = context.GetEndpoint()?.Metadata.GetMetadata<IAcceptsMetadata>() is not null;
                if (bindsBody && !HasKnownCharset(context.Request))
                {
                    return context.WriteProblemAsync(Problem.UnsupportedType, "Unknown charset. Send JSON as UTF-8.");
                }

                return next(context);
            }
        );

    /// <summary>Maps an exception to an HTTP status code.</summary>
    public static int GetStatusCode(Exception exception) =>
        exception switch
        {
            ProblemException rejection => rejection.Problem.Status,
            BadHttpRequestException badRequest => badRequest.StatusCode,
            ListQueryException => StatusCodes.Status400BadRequest,
            _ when Outages.IsOutage(exception) => StatusCodes.Status503ServiceUnavailable,
            OperationCanceledException => StatusCodes.Status503ServiceUnavailable,
            _ => StatusCodes.Status500InternalServerError,
        };

    private static bool HasKnownCharset(HttpRequest request) =>
        !MediaTypeHeaderValue.TryParse(request.ContentType, out var type)
        || !type.Charset.HasValue
        || type.Encoding is not null;
}

/// <summary>
/// Writes every error response. ASP.NET Core's writer leaves the body empty for <c>Accept: text/html</c>. This one
/// sends an HTML page to browsers. API clients get the route's own error format if it has one, or problem details.
/// </summary>
internal sealed class ProblemWriter(
    IOptions<Microsoft.AspNetCore.Http.Json.JsonOptions> json,
    IEnumerable<ErrorShapePath> shapes
) : IProblemDetailsWriter
{
    public bool CanWrite(ProblemDetailsContext context) => true;

    public async ValueTask WriteAsync(ProblemDetailsContext context)
    {
        var http = context.HttpContext;
        var problem = context.ProblemDetails;
        Complete(http, problem);
        if (HttpMethods.IsHead(http.Request.Method))
        {
            return;
        }

        if (SmallPage.IsNavigation(http))
        {
            await SmallPage
                .CreateError(http, http.Response.StatusCode, problem.Detail ?? problem.Title ?? "")
                .ExecuteAsync(http);
            return;
        }

        if (FindErrorShape(http) is { } shape)
        {
            await shape.WriteAsync(http, problem);
            return;
        }

        await http.Response.WriteAsJsonAsync(
            problem,
            problem.GetType(),
            json.Value.SerializerOptions,
            MediaTypeNames.Application.ProblemJson,
            http.RequestAborted
        );
    }

    private IErrorShape? FindErrorShape(HttpContext http)
    {
        // The exception handler middleware clears the endpoint before it calls the writer.
        var endpoint = http.GetEndpoint() ?? http.Features.Get<IExceptionHandlerFeature>()?.Endpoint;
        return endpoint?.Metadata.GetMetadata<IErrorShape>()
            ?? shapes
                .FirstOrDefault(shape =>
                    http.Request.Path.StartsWithSegments(shape.Path, StringComparison.OrdinalIgnoreCase)
                )
                ?.Shape;
    }

    private static void Complete(HttpContext http, ProblemDetails problem)
    {
        var status = problem.Status ?? http.Response.StatusCode;
        if (problem is HttpValidationProblemDetails { Errors.Count: > 0 } validation)
        {
            validation.Errors = validation.Errors.ToDictionary(
                error => ToJsonPath(error.Key),
                error => error.Value,
                StringComparer.Ordinal
            );
        }

        var handlerFeature = http.Features.Get<IExceptionHandlerFeature>();
        var exception = handlerFeature?.Error;
        if (exception is ProblemException rejection)
        {
            rejection.Problem.Fill(problem).Detail = rejection.Detail;
            foreach (var (name, value) in rejection.Members)
            {
                problem.Extensions[name] = value;
            }
        }

        if (exception is ListQueryException query)
        {
            Problem.Invalid.Fill(problem).Detail = query.Message;
        }

        var jsonError = (exception as BadHttpRequestException)?.InnerException as JsonException;
        if (!problem.Extensions.ContainsKey("code"))
        {
            var reportsInvalid =
                handlerFeature?.Endpoint?.Metadata.GetMetadata<ReportBindingErrorsAsInvalid>() is not null;
            var isInvalid = problem is HttpValidationProblemDetails || (jsonError is not null && reportsInvalid);
            var problemType = isInvalid ? Problem.Invalid : Problem.FromStatus(status);
            problemType.Fill(problem);
        }

        // Report only the location of a JSON error. The path comes from the caller's own input, so it leaks nothing.
        problem.Detail ??= JsonErrors.Describe(jsonError);
        if (problem is HttpValidationProblemDetails { Errors: var errors })
        {
            problem.Detail ??= errors.Values.FirstOrDefault()?.FirstOrDefault();
        }

        if (status is StatusCodes.Status400BadRequest)
        {
            problem.Detail ??= DescribeQueryErrors(http);
        }

        problem.Extensions["traceId"] = Activity.Current?.Id ?? http.TraceIdentifier;
        if (status is StatusCodes.Status408RequestTimeout)
        {
            // The rest of the body may still arrive, so the connection cannot be reused.
            http.Response.Headers.Connection = "close";
        }

        if (status is StatusCodes.Status503ServiceUnavailable && http.Response.Headers.RetryAfter.Count == 0)
        {
            http.Response.Headers.RetryAfter = ProblemServices.RetryAfterSeconds;
        }
    }

    /// <summary>Describes unparsable query parameters, which ASP.NET Core rejects without an explanation.</summary>
    private static string? DescribeQueryErrors(HttpContext http)
    {
        var errors = http.GetEndpoint()
            ?.Metadata.GetOrderedMetadata<IParameterBindingMetadata>()
            .Where(parameter => http.Request.Query[parameter.Name].Count > 0)
            .Select(parameter =>
                DescribeParseError(
                    parameter.Name,
                    parameter.ParameterInfo.ParameterType,
                    http.Request.Query[parameter.Name].ToString()
                )
            )
            .OfType<string>();
        var text = errors is null ? "" : string.Join(' ', errors);
        return text.Length > 0 ? text : null;
    }

    private static string? DescribeParseError(string name, Type type, string text)
    {
        var valueType = Nullable.GetUnderlyingType(type) ?? type;
        if (valueType == typeof(int) && !int.TryParse(text, NumberStyles.Integer, CultureInfo.InvariantCulture, out _))
        {
            return $"{name} must be a whole number.";
        }

        if (valueType == typeof(bool) && !bool.TryParse(text, out _))
        {
            return $"{name} must be true or false.";
        }

        return null;
    }

    /// <summary>Converts a path of C# property names to the camelCase names of the JSON body.</summary>
    private static string ToJsonPath(string path) =>
        string.Join('.', path.Split('.').Select(JsonNamingPolicy.CamelCase.ConvertName));
}

/// <summary>
/// Endpoint metadata: missing or mistyped JSON properties are reported as <c>invalid</c> instead of <c>malformed</c>.
/// </summary>
internal sealed record ReportBindingErrorsAsInvalid;

/// <summary>Endpoint metadata: the route uses a legacy error format, for compatibility with its clients.</summary>
internal interface IErrorShape
{
    /// <summary>Writes the error body. The status code is already set.</summary>
    ValueTask WriteAsync(HttpContext context, ProblemDetails problem);
}

/// <summary>Applies an error format under a path even if no route matches, such as for a wrong HTTP method.</summary>
/// <param name="Path">The path prefix, matched by whole segments.</param>
internal sealed record ErrorShapePath(PathString Path, IErrorShape Shape);

/// <summary>Describes JSON deserialization errors without exposing .NET type names.</summary>
internal static partial class JsonErrors
{
    private const int MaxPathLength = 199;

    /// <summary>Returns the missing properties or the location of the error, or null if neither is known.</summary>
    public static string? Describe(JsonException? exception)
    {
        if (exception is null)
        {
            return null;
        }

        var missing = MissingPropertiesRegex().Match(exception.Message);
        if (missing.Success)
        {
            return $"The body lacks {missing.Groups["names"].Value}.";
        }

        if (exception.Path is not { Length: > 0 and <= MaxPathLength } path)
        {
            return null;
        }

        var hint = exception.Message == TimeConverter.Hint ? $" {TimeConverter.Hint}" : "";
        return $"The body is invalid at {path}.{hint}";
    }

    /// <summary>Matches "… was missing required properties including: 'origin', 'summary'."</summary>
    [GeneratedRegex(
        @"missing required properties including: (?<names>'[^.]+')",
        RegexOptions.None,
        matchTimeoutMilliseconds: 100
    )]
    private static partial Regex MissingPropertiesRegex();
}
