using Microsoft.AspNetCore.Http.Metadata;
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
        services.AddExceptionHandler<OutageLoggingHandler>();
        services.AddValidation();

        // Throw on binding errors, so that the response can report which part of the body is invalid.
        services.Configure<RouteHandlerOptions>(options => options.ThrowOnBadRequest = true);
    }

    public static void UseProblems(this IApplicationBuilder app)
    {
        app.UseExceptionHandler(
            new ExceptionHandlerOptions
            {
                StatusCodeSelector = GetStatusCode,
                // Log only unexpected exceptions (status 500) as errors.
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

    /// <summary>
    /// Rejects request bodies that are compressed or have an unknown charset. A compressed body could be a
    /// decompression bomb.
    /// </summary>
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
                        Translatable(
                            "Compressed request bodies are not supported. Send the body without Content-Encoding."
                        )
                    );
                }

                // ASP.NET Core would return 500 for a JSON body in an unknown charset.
                var bindsBody = context.GetEndpoint()?.Metadata.GetMetadata<IAcceptsMetadata>() is not null;
                if (bindsBody && !HasKnownCharset(context.Request))
                {
                    return context.WriteProblemAsync(
                        Problem.UnsupportedType,
                        Translatable("Unknown charset. Send JSON as UTF-8.")
                    );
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
