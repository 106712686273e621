using System.Diagnostics;
using System.Net.Mime;
using Microsoft.AspNetCore.Diagnostics;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Problems;

/// <summary>
/// Writes every error response. Browsers get an HTML page. API clients get problem details, or the route's legacy error
/// format if it has one.
/// </summary>
/// <remarks>It replaces ASP.NET Core's writer, which leaves the body empty for <c>Accept: text/html</c>.</remarks>
internal sealed class ProblemWriter(
    IOptions<Microsoft.AspNetCore.Http.Json.JsonOptions> json,
    IEnumerable<ErrorFormatPath> shapes
) : IProblemDetailsWriter
{
    public bool CanWrite(ProblemDetailsContext context) => true;

    public async ValueTask WriteAsync(ProblemDetailsContext context)
    {
        var http = context.HttpContext;
        var problem = context.ProblemDetails;
        FillInDetails(http, problem);
        if (HttpMethods.IsHead(http.Request.Method))
        {
            return;
        }

        if (SmallPage.IsBrowserNavigation(http))
        {
            await SmallPage
                .CreateError(http, http.Response.StatusCode, problem.Detail ?? problem.Title ?? "")
                .ExecuteAsync(http);
            return;
        }

        if (FindErrorFormat(http) is { } shape)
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

    private IErrorFormat? FindErrorFormat(HttpContext http)
    {
        // The exception handler middleware clears the endpoint before it calls the writer.
        var endpoint = http.GetEndpoint() ?? http.Features.Get<IExceptionHandlerFeature>()?.Endpoint;
        return endpoint?.Metadata.GetMetadata<IErrorFormat>()
            ?? shapes
                .FirstOrDefault(shape =>
                    http.Request.Path.StartsWithSegments(shape.Path, StringComparison.OrdinalIgnoreCase)
                )
                ?.Shape;
    }

    private static void FillInDetails(HttpContext http, ProblemDetails problem)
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
            rejection.Problem.ApplyTo(problem).Detail = rejection.Detail;
            foreach (var (name, value) in rejection.Members)
            {
                problem.Extensions[name] = value;
            }
        }

        if (exception is ListQueryException query)
        {
            Problem.Invalid.ApplyTo(problem).Detail = query.Message;
        }

        var jsonError = (exception as BadHttpRequestException)?.InnerException as JsonException;
        if (!problem.Extensions.ContainsKey("code"))
        {
            var reportsInvalid =
                handlerFeature?.Endpoint?.Metadata.GetMetadata<ReportBindingErrorsAsInvalid>() is not null;
            var isInvalid = problem is HttpValidationProblemDetails || (jsonError is not null && reportsInvalid);
            var problemType = isInvalid ? Problem.Invalid : Problem.FromStatus(status);
            problemType.ApplyTo(problem);
        }

        // For a JSON error, report only where it occurred. The JSON path comes from the caller's own input, so it
        // reveals no internals.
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
