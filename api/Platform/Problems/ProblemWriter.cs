using System.Diagnostics;
using System.Net.Mime;
using Microsoft.AspNetCore.Diagnostics;
using Microsoft.AspNetCore.Http.Features;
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
    private const string ErrorsMember = "errors";

    public bool CanWrite(ProblemDetailsContext context) => true;

    public async ValueTask WriteAsync(ProblemDetailsContext context)
    {
        var http = context.HttpContext;
        var problem = context.ProblemDetails;
        var texts = ResolveProblem(http, problem);
        http.Features.Set(texts);
        AddTraceIdAndHeaders(http, problem);

        // Writing to a client that has disconnected throws, and ASP.NET Core would log that as an unhandled error.
        if (HttpMethods.IsHead(http.Request.Method) || http.RequestAborted.IsCancellationRequested)
        {
            return;
        }

        if (http.IsBrowserNavigation() || PublicForms.IsBrowserPost(http, FindEndpoint(http)))
        {
            // A value can come from the URL. A link must not put its author's text on a page of the organisation.
            var text = texts.Detail is { Values.Count: 0 } fixedDetail ? fixedDetail : texts.Title;
            await ErrorPage.Create(http.GetPublicLanguage(), http.Response.StatusCode, text).ExecuteAsync(http);
            return;
        }

        if (FindErrorFormat(http) is { } shape)
        {
            Translate(problem, texts, Language.English);
            await shape.WriteAsync(http, problem, texts.Detail ?? texts.Title);
            return;
        }

        AddErrorsIfMalformed(problem, texts);

        // Use English rather than the organisation's language. API clients rarely request one, and existing clients
        // expect English errors.
        Translate(problem, texts, http.GetApiLanguage(area: null));
        http.Response.Headers.Append(HeaderNames.Vary, RequestLanguage.VaryHeaders);
        await http.Response.WriteAsJsonAsync(
            problem,
            problem.GetType(),
            json.Value.SerializerOptions,
            MediaTypeNames.Application.ProblemJson,
            http.RequestAborted
        );
    }

    /// <remarks>The exception handler middleware clears the endpoint before it calls the writer.</remarks>
    private static Endpoint? FindEndpoint(HttpContext http) =>
        http.GetEndpoint() ?? http.Features.Get<IExceptionHandlerFeature>()?.Endpoint;

    private static long? FindBodyLimit(HttpContext http) =>
        http.Features.Get<IHttpMaxRequestBodySizeFeature>()?.MaxRequestBodySize;

    private IErrorFormat? FindErrorFormat(HttpContext http)
    {
        return FindEndpoint(http)?.Metadata.GetMetadata<IErrorFormat>()
            ?? formatPaths
                .FirstOrDefault(shape =>
                    http.Request.Path.StartsWithSegments(shape.Path, StringComparison.OrdinalIgnoreCase)
                )
                ?.Format;
    }

    /// <summary>Sets the status, type, code and extension members of the response, and returns its texts.</summary>
    private ProblemTexts ResolveProblem(HttpContext http, ProblemDetails problem)
    {
        var exception = http.Features.Get<IExceptionHandlerFeature>()?.Error;
        var texts = ProblemTexts.DetachFrom(problem);
        var status = problem.Status ?? http.Response.StatusCode;
        var rejection = exception switch
        {
            ProblemException thrown => thrown,
            ListQueryException list => ProblemException.ForField(list.Parameter, list.Text),
            not null when Failures.IsOutOfMemory(exception) => new(Problem.FromStatus(status), Problem.OutOfMemoryText),
            _ when texts is not null => null,
            _ when problem is HttpValidationProblemDetails => new(Problem.Invalid, FindFirstValidationError(problem)),
            _ when status is StatusCodes.Status400BadRequest => ExplainBindingFailure(http),
            _ when status is StatusCodes.Status413PayloadTooLarge && FindBodyLimit(http) is { } limit =>
                RequestBodies.CreateTooLargeException(limit),
            _ => new(Problem.FromStatus(status)),
        };
        if (rejection is not null)
        {
            rejection.Problem.ApplyTo(problem);
            http.SetRetryAfter(rejection.RetryAfter);
            texts = new ProblemTexts(rejection.Problem.Title, rejection.Detail, rejection.Problem.IsRefusal);
            foreach (var (name, value) in rejection.ExtensionMembers)
            {
                problem.Extensions[name] = value;
            }
        }

        return texts!;
    }

    /// <summary>Explains a 400 that ASP.NET Core produced. It quotes only the caller's own input.</summary>
    private ProblemException ExplainBindingFailure(HttpContext http)
    {
        var failure = http.Features.Get<IExceptionHandlerFeature>();
        var jsonError = failure?.Error.InnerException as JsonException;
        var errors = jsonError is null
            ? BindingErrors.Find(
                FindEndpoint(http),
                failure?.RouteValues ?? http.Request.RouteValues,
                http.Request.Query
            )
            : JsonErrors.DescribeMembers(jsonError);
        var messages = errors.Values.Select(texts => texts[0]).ToList();
        var detail = messages.Count > 0 ? JoinSentences(messages) : null;
        if (FindErrorFormat(http) is not null)
        {
            // The clients of foreign protocols may compare the code and the wording.
            return new(Problem.Malformed, JsonErrors.Describe(jsonError) ?? detail);
        }

        return detail is null ? ExplainUnusableBody(http) : new(Problem.Invalid, detail, (ErrorsMember, errors));
    }

    /// <summary>If there is no body at all, it also names the members that the body needs.</summary>
    private ProblemException ExplainUnusableBody(HttpContext http)
    {
        var text = Translatable("The body is missing, incomplete or not in the expected format.");
        var hasNoBody = http.Features.Get<IHttpRequestBodyDetectionFeature>() is { CanHaveBody: false };
        var errors = hasNoBody
            ? BindingErrors.FindRequiredMembers(FindEndpoint(http), json.Value.SerializerOptions)
            : [];
        var detail = JoinSentences(errors.Values.Select(texts => texts[0]).Prepend(text));
        errors[ProblemException.WholeBody] = [text];
        return new(Problem.Malformed, detail, (ErrorsMember, errors));
    }

    /// <summary>A request that could not be read has no wrong field, so its error is about the whole body.</summary>
    private static void AddErrorsIfMalformed(ProblemDetails problem, ProblemTexts texts)
    {
        if (texts.Title == Problem.Malformed.Title)
        {
            var errors = new Dictionary<string, LocalizableText[]>
            {
                [ProblemException.WholeBody] = [texts.Detail ?? texts.Title],
            };
            problem.Extensions.TryAdd(ErrorsMember, errors);
        }
    }

    private static LocalizableText? FindFirstValidationError(ProblemDetails problem) =>
        (problem as HttpValidationProblemDetails)?.Errors.Values.FirstOrDefault() is [var first, ..]
            ? ValidationMessages.ToLocalizableText(first)
            : null;

    private static void Translate(ProblemDetails problem, ProblemTexts texts, Language language)
    {
        problem.Title = language.TranslatePlain(texts.Title);
        problem.Detail = texts.Detail is null ? null : language.TranslatePlain(texts.Detail);
        if (problem is HttpValidationProblemDetails validation)
        {
            validation.Errors = validation.Errors.ToDictionary(
                error => ToJsonPath(error.Key),
                error =>
                    error.Value.Select(ValidationMessages.ToLocalizableText).Select(language.TranslatePlain).ToArray(),
                StringComparer.Ordinal
            );
        }

        foreach (var (name, value) in problem.Extensions.ToList())
        {
            problem.Extensions[name] = value switch
            {
                LocalizableText text => language.TranslatePlain(text),
                Dictionary<string, LocalizableText[]> errors => errors.ToDictionary(
                    error => error.Key,
                    error => Array.ConvertAll(error.Value, language.TranslatePlain),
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

    /// <summary>Converts a path of C# property names to the camelCase names of the JSON body.</summary>
    private static string ToJsonPath(string path) =>
        path.Length == 0
            ? ProblemException.WholeBody
            : string.Join('.', path.Split('.').Select(JsonNamingPolicy.CamelCase.ConvertName));
}
