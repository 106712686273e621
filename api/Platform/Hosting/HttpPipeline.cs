using System.Diagnostics;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Actors.Api.Https;
using Actors.Api.Importing;
using Actors.Api.Operations;
using Microsoft.AspNetCore.Diagnostics;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.HttpOverrides;
using Microsoft.AspNetCore.ResponseCompression;

namespace Actors.Api.Hosting;

/// <summary>Configures what all routes share: JSON, compression, CORS, proxies and request logging.</summary>
public static partial class HttpPipeline
{
    /// <summary>The length of <c>%2E%2E</c>, which is the longest encoding of the path segment <c>..</c>.</summary>
    private const int MaxDotSegmentLength = 6;
    private static readonly object s_headRequestKey = new();

    public static void AddHttpPipeline(this IServiceCollection services)
    {
        services.ConfigureHttpJsonOptions(json =>
        {
            json.SerializerOptions.UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow;
            json.SerializerOptions.AllowDuplicateProperties = false;
            json.SerializerOptions.NumberHandling = JsonNumberHandling.Strict;
            json.SerializerOptions.RespectNullableAnnotations = true;
            json.SerializerOptions.RespectRequiredConstructorParameters = true;
            json.SerializerOptions.Converters.Add(
                new JsonStringEnumConverter(JsonNamingPolicy.CamelCase, allowIntegerValues: false)
            );
        });
        services
            .AddOptions<Microsoft.AspNetCore.Http.Json.JsonOptions>()
            .PostConfigure<PublicOptions>(
                (json, organisation) =>
                    json.SerializerOptions.TypeInfoResolver = TimeConverter.WithTimeZone(
                        () => organisation.Zone,
                        JsonTypeInfoResolver
                            .Combine([.. json.SerializerOptions.TypeInfoResolverChain])
                            .WithAddedModifier(NullItems.Reject)
                    )
            );

        // Compression over HTTPS is safe here. The BREACH attack needs cross-site requests that carry the user's
        // credentials. Only console pages accept such requests, and their HTML has no user data: they load all data
        // over an uncompressed WebSocket.
        services.AddResponseCompression(compression =>
        {
            compression.EnableForHttps = true;
            // The default prefers Zstandard, which takes five times Brotli's memory for each open response.
            compression.Providers.Add<BrotliCompressionProvider>();
            compression.Providers.Add<GzipCompressionProvider>();
            compression.MimeTypes =
            [
                .. ResponseCompressionDefaults.MimeTypes,
                "application/problem+json",
                "application/manifest+json",
                "image/svg+xml",
            ];
        });
        services
            .AddOptions<ForwardedHeadersOptions>()
            .Configure<ProxyOptions>(
                (forwarded, proxy) =>
                {
                    forwarded.ForwardedHeaders =
                        ForwardedHeaders.XForwardedFor
                        | ForwardedHeaders.XForwardedProto
                        | ForwardedHeaders.XForwardedHost;
                    forwarded.KnownProxies.Clear();
                    forwarded.KnownIPNetworks.Clear();
                    forwarded.ForwardLimit = null;
                    foreach (var network in proxy.Networks)
                    {
                        forwarded.KnownIPNetworks.Add(network);
                    }
                }
            );
        services.AddHsts(hsts => hsts.MaxAge = TimeSpan.FromDays(365));
        services.AddCors();
        services.AddSingleton<BodyBudget>();
        services.AddSingleton(_ => ImportBudget.ForHeap());
        services.AddSingleton<PublicUrlProvider>();
        services.AddLocalHttps();
        services.AddHostedService<StartupAnnouncer>();
    }

    /// <summary>Makes the middleware that follows also serve the local network, once it is opened.</summary>
    public static void UseLocalNetwork(this WebApplication app) =>
        app.Use(next =>
        {
            app.Services.GetRequiredService<LocalNetwork>().Pipeline = next;
            return next;
        });

    /// <summary>Applies X-Forwarded-* headers. They are ignored unless Proxy:Known lists a proxy.</summary>
    public static void UseProxies(this WebApplication app)
    {
        if (app.Services.GetRequiredService<ProxyOptions>().Known.Count > 0)
        {
            app.UseForwardedHeaders();
        }
    }

    /// <summary>
    /// Rejects paths that contain <c>.</c> or <c>..</c> segments. Browsers and HTTP libraries never send them.
    /// </summary>
    /// <remarks>
    /// Kestrel resolves these segments (RFC 3986, 5.2.4). A request for <c>/allowed/../other</c> could therefore bypass
    /// a proxy that allows only certain paths.
    /// </remarks>
    public static void UseDotSegmentRejection(this WebApplication app) =>
        app.Use(
            (http, next) =>
            {
                var target = http.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget;
                var queryStart = target.IndexOf('?', StringComparison.Ordinal);
                var path = target.AsSpan(0, queryStart >= 0 ? queryStart : target.Length);
                foreach (var segment in path.Split('/'))
                {
                    if (
                        path[segment].Length is > 0 and <= MaxDotSegmentLength
                        && Uri.UnescapeDataString(path[segment]) is "." or ".."
                    )
                    {
                        return http.WriteProblemAsync(Problem.Malformed, Translatable("The path has dot segments."));
                    }
                }

                return next(http);
            }
        );

    /// <summary>
    /// Enables HSTS, unless the certificate comes from the local CA. The instructions for installing that CA are served
    /// over plain HTTP, which HSTS would block.
    /// </summary>
    public static void UseHstsUnlessLocalAuthority(this WebApplication app)
    {
        if (!app.Services.GetRequiredService<HttpsOptions>().Enabled)
        {
            app.UseHsts();
        }
    }

    /// <summary>Routes HEAD requests to GET endpoints. Kestrel omits the response body.</summary>
    public static void UseHeadAsGet(this WebApplication app) =>
        app.Use(
            async (context, next) =>
            {
                if (!HttpMethods.IsHead(context.Request.Method))
                {
                    await next(context);
                    return;
                }

                context.Request.Method = HttpMethods.Get;
                context.Items[s_headRequestKey] = s_headRequestKey;
                await next(context);
                context.Request.Method = HttpMethods.Head;
            }
        );

    /// <summary>
    /// Returns whether this is a HEAD request that was routed as GET. The endpoint must then skip its side effects.
    /// </summary>
    public static bool IsHeadRequest(this HttpContext context) => context.Items.ContainsKey(s_headRequestKey);

    public static void UseConfiguredCors(this WebApplication app)
    {
        if (app.Services.GetRequiredService<CorsOptions>().Origins is { Count: > 0 } origins)
        {
            app.UseCors(policy =>
                policy
                    .WithOrigins([.. origins])
                    .AllowAnyHeader()
                    .AllowAnyMethod()
                    .WithExposedHeaders("Retry-After", "Location")
            );
        }
    }

    /// <summary>Logs one line per request, at Warning level for a 5xx status and at Debug level otherwise.</summary>
    public static void UseRequestLog(this WebApplication app)
    {
        var logger = app.Services.GetRequiredService<ILoggerFactory>().CreateLogger("Actors.Requests");
        app.Use(
            async (context, next) =>
            {
                var started = Stopwatch.GetTimestamp();
                await next(context);
                var status = context.Response.StatusCode;
                var level = status >= StatusCodes.Status500InternalServerError ? LogLevel.Warning : LogLevel.Debug;
                if (logger.IsEnabled(level))
                {
                    var path = DescribePath(context);
                    var milliseconds = Stopwatch.GetElapsedTime(started).TotalMilliseconds;
                    LogRequest(logger, level, context.Request.Method, path, status, milliseconds);
                }
            }
        );
    }

    /// <summary>Counts the requests that fail through no fault of the caller, for the status page.</summary>
    public static void UseFailureCounting(this WebApplication app)
    {
        var failures = app.Services.GetRequiredService<RequestFailures>();
        app.Use(
            async (context, next) =>
            {
                await next(context);
                var handled = context.Features.Get<IExceptionHandlerFeature>();
                if (
                    (handled?.Endpoint ?? context.GetEndpoint())
                        is not RouteEndpoint { RoutePattern.RawText: { } route } endpoint
                    || route is HealthEndpoints.ReadinessPath
                    || context.RequestAborted.IsCancellationRequested
                    || context.Features.Get<ProblemTexts>() is { IsRefusal: true }
                )
                {
                    return;
                }

                // Some protocols report an error with status 200. A rejected request says nothing about the service.
                var status = handled is null
                    ? context.Response.StatusCode
                    : ProblemServices.GetStatusCode(handled.Error);
                if (status is < StatusCodes.Status400BadRequest or >= StatusCodes.Status500InternalServerError)
                {
                    var method = endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods;
                    var operation = method is [var only] ? $"{only} {route}" : route;
                    failures.Record(operation, hasFailed: status >= StatusCodes.Status500InternalServerError);
                }
            }
        );
    }

    private static void AddLocalHttps(this IServiceCollection services)
    {
        var https = services.GetSettings<HttpsOptions>();
        var publicUrl = services.GetSettings<PublicOptions>().Url?.AbsoluteUri;
        services.AddSingleton<MachineNamesSource>(() =>
            https.Enabled ? MachineNames.Discover(https, publicUrl) : MachineNames.DiscoverPrivate()
        );
        services.AddSingleton(provider =>
            LocalAuthority.FromDataFolder(
                provider.GetRequiredService<DataOptions>(),
                provider.GetRequiredService<TimeProvider>()
            )
        );
        services.AddSingleton<LocalCertificate>().AddSingleton<LocalAuthorityService>();
        services.AddSingleton<LocalNetwork>().AddHostedService(provider => provider.GetRequiredService<LocalNetwork>());
        services.AddSingleton<LocalNetworkService>();
    }

    /// <summary>
    /// Returns the route template, because the values in a path can be credentials or identify a person. Without a
    /// route, only the first segment is kept.
    /// </summary>
    private static string DescribePath(HttpContext context)
    {
        // The exception handler middleware clears the request's own endpoint.
        var endpoint = context.Features.Get<IExceptionHandlerFeature>()?.Endpoint ?? context.GetEndpoint();
        if (endpoint is RouteEndpoint { RoutePattern.RawText: { } template })
        {
            return template;
        }

        var path = context.Request.Path.Value ?? "";
        return path.Split('/') is [_, var first, _, ..] ? $"/{first}/…" : path;
    }

    [LoggerMessage(EventId = 1, Message = "{Method} {Path} {Status} in {Milliseconds:0.0} ms")]
    private static partial void LogRequest(
        ILogger logger,
        LogLevel level,
        string method,
        string path,
        int status,
        double milliseconds
    );
}
