using System.Diagnostics;
using System.Net.Mime;
using Microsoft.AspNetCore.Diagnostics;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Mvc;
using Microsoft.Net.Http.Headers;

namespace Actors.Api.Problems;

/// <summary>
/// Writes every error response. Browsers get an HTML page. API clients get problem details, or the route's own error
/// format if it has one.
/// </summary>
/// <remarks>It replaces ASP.NET Core's writer, which leaves the body empty for <c>Accept: text/html</c>.</remarks>
internal sealed class ProblemWriter(
    IOptions<Microsoft.AspNetCore.Http.Json.JsonOptions> json,
    IEnumerable<ErrorFormatPath> formatPaths
) : IProblemDetailsWriter
{
    public bool CanWrite(ProblemDetailsContext context) => true;

    public async ValueTask WriteAsync(ProblemDetailsContext context)
    {
        var http = context.HttpContext;
        var problem = context.ProblemDetails;
        var texts = ResolveProblem(http, problem);
        AddTraceIdAndHeaders(http, problem);

        // Writing to a client that has disconnected throws, and ASP.NET Core would log that as an unhandled error.
        if (HttpMethods.IsHead(http.Request.Method) || http.RequestAborted.IsCancellationRequested)
        {
            return;
        }

        if (SmallPage.IsBrowserNavigation(http))
        {
            // A value can come from the URL. A link must not put its author's text on a page of the organisation.
            var text = texts.Detail is { Values.Count: 0 } fixedDetail ? fixedDetail : texts.Title;
            await SmallPage.CreateError(http, http.Response.StatusCode, text).ExecuteAsync(http);
            return;
        }

        if (FindErrorFormat(http) is { } shape)
        {
            Translate(problem, texts, Language.English);
            await shape.WriteAsync(http, problem, texts.Detail ?? texts.Title);
            return;
        }

        // Use English rather than the organisation's language. API clients rarely request one, and existing clients
        // expect English errors.
        Translate(problem, texts, http.FindRequestedLanguage(area: null) ?? Language.English);
        http.Response.Headers.Append(HeaderNames.Vary, RequestLanguage.VaryHeaders);
        await http.Response.WriteAsJsonAsync(
            problem,
            problem.GetType(),
            json.Value.SerializerOptions,
            MediaTypeNames.Application.ProblemJson,
            http.RequestAborted
        );
    }

    private IErrorFormat? FindErrorFormat(HttpContext http)
    {
        // The exception handler middleware clears the endpoint before it calls the writer.
        var endpoint = http.GetEndpoint() ?? http.Features.Get<IExceptionHandlerFeature>()?.Endpoint;
        return endpoint?.Metadata.GetMetadata<IErrorFormat>()
            ?? formatPaths
                .FirstOrDefault(shape =>
                    http.Request.Path.StartsWithSegments(shape.Path, StringComparison.OrdinalIgnoreCase)
                )
                ?.Format;
    }

    /// <summary>Sets the status, type, code and extension members of the response, and returns its texts.</summary>
    private static ProblemTexts ResolveProblem(HttpContext http, ProblemDetails problem)
    {
        var handlerFeature = http.Features.Get<IExceptionHandlerFeature>();
        var exception = handlerFeature?.Error;
        var jsonError = (exception as BadHttpRequestException)?.InnerException as JsonException;
        var texts = ProblemTexts.DetachFrom(problem);
        if (exception is ProblemException rejection)
        {
            rejection.Problem.ApplyTo(problem);
            http.SetRetryAfter(rejection.RetryAfter);
            texts = new ProblemTexts(rejection.Problem.Title, rejection.Detail);
            foreach (var (name, value) in rejection.ExtensionMembers)
            {
                problem.Extensions[name] = value;
            }
        }

        if (texts is null)
        {
            var reportsInvalid =
                handlerFeature?.Endpoint?.Metadata.GetMetadata<ReportBindingErrorsAsInvalid>() is not null;
            var isInvalid =
                problem is HttpValidationProblemDetails
                || exception is ListQueryException
                || (jsonError is not null && reportsInvalid);
            var type = isInvalid ? Problem.Invalid : Problem.FromStatus(problem.Status ?? http.Response.StatusCode);
            type.ApplyTo(problem);
            texts = new ProblemTexts(type.Title, (exception as ListQueryException)?.Text);
        }

        // For a JSON error, report only where it occurred. The JSON path comes from the caller's own input, so it
        // reveals no internals.
        var detail = texts.Detail ?? JsonErrors.Describe(jsonError) ?? FindFirstValidationError(problem);
        if (problem.Status is StatusCodes.Status400BadRequest)
        {
            detail ??= DescribeQueryErrors(http);
        }

        return texts with
        {
            Detail = detail,
        };
    }

    private static LocalizableText? FindFirstValidationError(ProblemDetails problem) =>
        (problem as HttpValidationProblemDetails)?.Errors.Values.FirstOrDefault() is [var first, ..]
            ? ValidationMessages.ToLocalizableText(first)
            : null;

    private static void Translate(ProblemDetails problem, ProblemTexts texts, Language language)
    {
        problem.Title = language.Translate(texts.Title);
        problem.Detail = texts.Detail is null ? null : language.Translate(texts.Detail);
        if (problem is HttpValidationProblemDetails validation)
        {
            validation.Errors = validation.Errors.ToDictionary(
                error => ToJsonPath(error.Key),
                error => error.Value.Select(ValidationMessages.ToLocalizableText).Select(language.Translate).ToArray(),
                StringComparer.Ordinal
            );
        }

        foreach (var (name, value) in problem.Extensions.ToList())
        {
            problem.Extensions[name] = value switch
            {
                LocalizableText text => language.Translate(text),
                Dictionary<string, LocalizableText[]> errors => errors.ToDictionary(
                    error => error.Key,
                    error => Array.ConvertAll(error.Value, language.Translate),
                    StringComparer.Ordinal
                ),
                _ => value,
            };
        }
    }

    /// <summary>Adds the trace id, and the Connection or Retry-After header if the status code needs one.</summary>
    private static void AddTraceIdAndHeaders(HttpContext http, ProblemDetails problem)
    {
        var status = problem.Status;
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
    private static LocalizableText? DescribeQueryErrors(HttpContext http)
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
            .OfType<LocalizableText>()
            .ToList();
        return errors is { Count: > 0 } ? JoinSentences(errors) : null;
    }

    private static LocalizableText? DescribeParseError(string name, Type type, string text)
    {
        var valueType = Nullable.GetUnderlyingType(type) ?? type;
        if (valueType == typeof(int) && !int.TryParse(text, NumberStyles.Integer, CultureInfo.InvariantCulture, out _))
        {
            return Translatable("{name} must be a whole number.", name);
        }

        if (valueType == typeof(bool) && !bool.TryParse(text, out _))
        {
            return Translatable("{name} must be true or false.", name);
        }

        return null;
    }

    /// <summary>Converts a path of C# property names to the camelCase names of the JSON body.</summary>
    private static string ToJsonPath(string path) =>
        string.Join('.', path.Split('.').Select(JsonNamingPolicy.CamelCase.ConvertName));
}
