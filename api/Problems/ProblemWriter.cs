using System.Diagnostics;
using System.Net.Mime;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Diagnostics;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Mvc;
using Microsoft.Net.Http.Headers;

namespace Actors.Api.Problems;

/// <summary>Problem details (RFC 9457) for all that goes wrong.</summary>
internal static class ProblemServices
{
    public const string RetryAfterSeconds = "2";

    public static void AddProblems(this IServiceCollection services)
    {
        services.AddSingleton<IProblemDetailsWriter, ProblemWriter>();
        services.AddProblemDetails();
        services.AddExceptionHandler<OutageLog>();
        services.AddValidation();
        // thrown so that the answer can say where a body is wrong
        services.Configure<RouteHandlerOptions>(options => options.ThrowOnBadRequest = true);
    }

    public static void UseProblems(this IApplicationBuilder app)
    {
        app.UseExceptionHandler(
            new ExceptionHandlerOptions
            {
                StatusCodeSelector = Status,
                // expected ones are told by their answer; the others are errors that somebody must see
                SuppressDiagnosticsCallback = context =>
                    Status(context.Exception) != StatusCodes.Status500InternalServerError,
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

    /// <summary>Compressed bodies are refused, so that no few bytes grow into many here. Needs the route.</summary>
    public static void UseKnownEncodings(this IApplicationBuilder app) =>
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
                        "Bodies are taken as they are, without Content-Encoding."
                    );
                }

                // the framework takes a JSON body in an unknown character set for a fault of ours
                return
                    context.GetEndpoint()?.Metadata.GetMetadata<IAcceptsMetadata>() is null
                    || HasKnownCharset(context.Request)
                    ? next(context)
                    : context.WriteProblemAsync(
                        Problem.UnsupportedType,
                        "The character set is unknown; JSON is UTF-8."
                    );
            }
        );

    /// <summary>The status of what was thrown; its text stays here.</summary>
    public static int Status(Exception exception) =>
        exception switch
        {
            ProblemException refused => refused.Problem.Status,
            BadHttpRequestException bad => bad.StatusCode,
            ListQueryException => StatusCodes.Status400BadRequest,
            _ when Outages.Include(exception) => StatusCodes.Status503ServiceUnavailable,
            OperationCanceledException => StatusCodes.Status503ServiceUnavailable,
            _ => StatusCodes.Status500InternalServerError,
        };

    private static bool HasKnownCharset(HttpRequest request) =>
        !MediaTypeHeaderValue.TryParse(request.ContentType, out var type)
        || !type.Charset.HasValue
        || type.Encoding is not null;
}

/// <summary>
/// Writes every error of the pipeline. The framework's own writer leaves the body empty for <c>Accept: text/html</c>;
/// this one always answers: a person with a page, a program in the route's own shape where it has one.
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
                .OfError(http, http.Response.StatusCode, problem.Detail ?? problem.Title ?? "")
                .ExecuteAsync(http);
            return;
        }

        if (ShapeOf(http) is { } shape)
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

    private IErrorShape? ShapeOf(HttpContext http)
    {
        // the exception handler takes the endpoint away before it writes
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
                error => JsonPath(error.Key),
                error => error.Value,
                StringComparer.Ordinal
            );
        }

        var failure = http.Features.Get<IExceptionHandlerFeature>();
        if (failure?.Error is ProblemException refused)
        {
            refused.Problem.Fill(problem).Detail = refused.Detail;
            foreach (var (name, value) in refused.Members)
            {
                problem.Extensions[name] = value;
            }
        }

        if (failure?.Error is ListQueryException query)
        {
            Problem.Invalid.Fill(problem).Detail = query.Message;
        }

        var wrong = failure?.Error is BadHttpRequestException { InnerException: JsonException body } ? body : null;
        if (!problem.Extensions.ContainsKey("code"))
        {
            var isInvalid =
                problem is HttpValidationProblemDetails
                || (wrong is not null && failure!.Endpoint?.Metadata.GetMetadata<WrongBodyIsInvalid>() is not null);
            (isInvalid ? Problem.Invalid : Problem.OfStatus(status)).Fill(problem);
        }

        // where, not what: the path is of the caller's own making
        problem.Detail ??= JsonFaults.Of(wrong)
            ?? (
                problem is HttpValidationProblemDetails { Errors: var errors }
                    ? errors.Values.FirstOrDefault()?.FirstOrDefault()
                    : null
            );
        problem.Detail ??= status is StatusCodes.Status400BadRequest ? QueryFaultsOf(http) : null;
        problem.Extensions["traceId"] = Activity.Current?.Id ?? http.TraceIdentifier;
        if (status is StatusCodes.Status408RequestTimeout)
        {
            // the rest of the body may still come
            http.Response.Headers.Connection = "close";
        }

        if (status is StatusCodes.Status503ServiceUnavailable && http.Response.Headers.RetryAfter.Count == 0)
        {
            http.Response.Headers.RetryAfter = ProblemServices.RetryAfterSeconds;
        }
    }

    /// <summary>Which parameters of the address are not what their route takes: the framework refuses them without saying so.</summary>
    private static string? QueryFaultsOf(HttpContext http)
    {
        var faults = http.GetEndpoint()
            ?.Metadata.GetOrderedMetadata<IParameterBindingMetadata>()
            .Where(parameter => http.Request.Query[parameter.Name].Count > 0)
            .Select(parameter =>
                FaultOf(
                    parameter.Name,
                    parameter.ParameterInfo.ParameterType,
                    http.Request.Query[parameter.Name].ToString()
                )
            )
            .OfType<string>();
        return faults is not null && string.Join(' ', faults) is { Length: > 0 } text ? text : null;
    }

    private static string? FaultOf(string name, Type type, string text)
    {
        var read = Nullable.GetUnderlyingType(type) ?? type;
        return read == typeof(int) && !int.TryParse(text, NumberStyles.Integer, CultureInfo.InvariantCulture, out _)
                ? $"{name} must be a whole number."
            : read == typeof(bool) && !bool.TryParse(text, out _) ? $"{name} must be true or false."
            : null;
    }

    /// <summary>Members as they stand in the body, not as our classes name them.</summary>
    private static string JsonPath(string path) =>
        string.Join('.', path.Split('.').Select(JsonNamingPolicy.CamelCase.ConvertName));
}

/// <summary>Of a route that says <c>invalid</c>, and not <c>malformed</c>, where a body has not the members or the types that it needs.</summary>
internal sealed record WrongBodyIsInvalid;

/// <summary>Endpoint metadata: this route has an error body of its own, kept for the clients it had before.</summary>
internal interface IErrorShape
{
    /// <summary>Writes the error; the status is set already.</summary>
    ValueTask WriteAsync(HttpContext context, ProblemDetails problem);
}

/// <summary>Below this path errors have a shape of their own also where no route is found, such as for a wrong method.</summary>
/// <param name="Path">The beginning of the path, whole segments.</param>
internal sealed record ErrorShapePath(PathString Path, IErrorShape Shape);

/// <summary>What is wrong with a body, without the names of our types.</summary>
internal static partial class JsonFaults
{
    /// <summary>Where it is wrong, or which members it lacks; null when nobody can say.</summary>
    public static string? Of(JsonException? failure) =>
        failure is null ? null
        : Missing().Match(failure.Message) is { Success: true } missing
            ? $"The body lacks {missing.Groups["names"].Value}."
        : failure.Path is { Length: > 0 and < 200 } path
            ? $"The body is wrong at {path}.{(failure.Message == TimeConverter.Hint ? " " + TimeConverter.Hint : "")}"
        : null;

    /// <summary>"… was missing required properties including: 'origin', 'summary'."</summary>
    [GeneratedRegex(
        @"missing required properties including: (?<names>'[^.]+')",
        RegexOptions.None,
        matchTimeoutMilliseconds: 100
    )]
    private static partial Regex Missing();
}
