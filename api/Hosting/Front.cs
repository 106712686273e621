using System.Diagnostics;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Actors.Api.Cli;
using Actors.Api.Https;
using Actors.Silo.Telemetry;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.HttpOverrides;
using Microsoft.AspNetCore.ResponseCompression;

namespace Actors.Api.Hosting;

/// <summary>JSON, compression, other origins, proxies, the log of requests: what every route has in common.</summary>
internal static partial class Front
{
    /// <summary>Two dots, both escaped.</summary>
    private const int MaxDots = 6;
    private static readonly object s_headersAlone = new();

    public static void AddFront(this IServiceCollection services)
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
                    json.SerializerOptions.TypeInfoResolver = TimeConverter.In(
                        organisation.Zone,
                        JsonTypeInfoResolver.Combine([.. json.SerializerOptions.TypeInfoResolverChain])
                    )
            );
        // compressing over https tells secrets only to those who can make a victim's browser send its own; another site can do
        // that only with the console's pages, which are empty until their websocket, which is not compressed, fills them
        services.AddResponseCompression(compression =>
        {
            compression.EnableForHttps = true;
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
        services.AddSingleton<PublicAddress>();
        services.AddSingleton<ReadinessChecks>();
        services.AddSingleton(provider =>
        {
            var (data, https, publicOptions) = (
                services.Find<DataOptions>(),
                services.Find<HttpsOptions>(),
                services.Find<PublicOptions>()
            );
            var time = provider.GetRequiredService<TimeProvider>();
            return new LocalCertificate(
                LocalAuthority.In(data, time),
                () => MachineNames.Current(https, publicOptions),
                time
            );
        });
        services.AddSingleton<RunningServer>();
        services.AddHostedService<Announcement>();
    }

    /// <summary>Without a known proxy nobody's X-Forwarded headers count.</summary>
    public static void UseProxies(this WebApplication app)
    {
        if (app.Services.GetRequiredService<ProxyOptions>().Known.Count > 0)
        {
            app.UseForwardedHeaders();
        }
    }

    /// <summary>
    /// Refuses paths with dot segments, which the server takes out (RFC 3986, 5.2.4): a proxy in front that opens only some
    /// paths has judged another one. No browser and no library sends them.
    /// </summary>
    public static void UseWrittenPaths(this WebApplication app) =>
        app.Use(
            (http, next) =>
            {
                var target = http.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget;
                var path = target.AsSpan(
                    0,
                    target.IndexOf('?', StringComparison.Ordinal) is >= 0 and var end ? end : target.Length
                );
                foreach (var segment in path.Split('/'))
                {
                    if (
                        path[segment].Length is > 0 and <= MaxDots
                        && Uri.UnescapeDataString(path[segment]) is "." or ".."
                    )
                    {
                        return http.WriteProblemAsync(Problem.Malformed, "The path has dot segments.");
                    }
                }

                return next(http);
            }
        );

    /// <summary>Not with a local authority: a browser that lost its trust could then not even reach the page that explains it.</summary>
    public static void UseStrictTransport(this WebApplication app)
    {
        if (!app.Services.GetRequiredService<HttpsOptions>().Enabled)
        {
            app.UseHsts();
        }
    }

    /// <summary>Whatever can be read can be asked for its headers alone; the server leaves out the body by itself.</summary>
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
                context.Items[s_headersAlone] = s_headersAlone;
                await next(context);
                context.Request.Method = HttpMethods.Head;
            }
        );

    /// <summary>Whether nothing of the body will be sent: where reading it has an effect, it has none then.</summary>
    public static bool IsAskedForHeadersAlone(this HttpContext context) => context.Items.ContainsKey(s_headersAlone);

    public static void UseOtherOrigins(this WebApplication app)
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

    /// <summary>One line per request: Debug, and Warning when the server failed.</summary>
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
                    var path = Masking.Keys(context.Request.Path.Value ?? "");
                    var milliseconds = Stopwatch.GetElapsedTime(started).TotalMilliseconds;
                    Answered(logger, level, context.Request.Method, path, status, milliseconds);
                }
            }
        );
    }

    [LoggerMessage(EventId = 1, Message = "{Method} {Path} {Status} in {Milliseconds:0.0} ms")]
    private static partial void Answered(
        ILogger logger,
        LogLevel level,
        string method,
        string path,
        int status,
        double milliseconds
    );
}

/// <summary>What browsers may do with our answers.</summary>
internal static class SecurityHeaders
{
    private const string OwnStyles = "style-src 'self'";

    // wasm-unsafe-eval: the QR decoder; blob: its worker and the pictures that pages make themselves
    private const string Policy =
        "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; "
        + OwnStyles
        + "; img-src 'self' blob: data:; media-src 'self' blob:; "
        + "connect-src 'self'; worker-src 'self' blob:; manifest-src 'self'; font-src 'self'; object-src 'none'; "
        + "base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

    /// <summary>Blazor needs a base element; and without a referrer, browsers send forms with the origin "null".</summary>
    public static void SetForConsole(IHeaderDictionary headers)
    {
        headers.ContentSecurityPolicy = Policy.Replace("base-uri 'none'", "base-uri 'self'", StringComparison.Ordinal);
        headers["Referrer-Policy"] = "same-origin";
    }

    /// <summary>The policy of a page that carries this style sheet in itself.</summary>
    public static string WithStyle(string sheet) =>
        Policy.Replace(
            OwnStyles,
            $"{OwnStyles} 'sha256-{Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(sheet)))}'",
            StringComparison.Ordinal
        );

    public static void UseSecurityHeaders(this IApplicationBuilder app) =>
        app.Use(
            (context, next) =>
            {
                // the exception handler clears headers that were set before it
                context.Response.OnStarting(
                    static state =>
                    {
                        var headers = ((HttpContext)state).Response.Headers;
                        headers.TryAdd("Content-Security-Policy", Policy);
                        // Most responses hold personal data or keys. Static files and public routes opt out by setting the header.
                        headers.TryAdd("Cache-Control", "no-store");
                        headers.TryAdd("X-Content-Type-Options", "nosniff");
                        // the uuids in our addresses are keys
                        headers.TryAdd("Referrer-Policy", "no-referrer");
                        headers.TryAdd(
                            "Permissions-Policy",
                            "camera=(self), microphone=(), geolocation=(), payment=(), usb=()"
                        );
                        headers.TryAdd("Cross-Origin-Opener-Policy", "same-origin");
                        return Task.CompletedTask;
                    },
                    context
                );
                return next(context);
            }
        );
}
