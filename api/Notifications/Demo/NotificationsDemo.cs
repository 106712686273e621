using System.Buffers.Text;
using System.Net;
using Actors.Api.Demo;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Actors.Api.Notifications;

/// <summary>Subscribes a simulated device to the demo user's notifications, and sends a notification.</summary>
internal sealed class NotificationsDemo : IModuleDemo
{
    private const string PortalUserId = "demo";
    private const string DeviceLink = "Device";

    public async Task<IReadOnlyList<DemoSection>> SeedAsync(DemoContext demo)
    {
        var savedDevice = demo.Links.Find<string>(DeviceLink);
        var device = savedDevice ?? Guid.NewGuid().ToString("n");
        if (
            await demo.Server.SendAsync(
                HttpMethod.Get,
                DemoDevices.PathPrefix + device,
                expectedError: HttpStatusCode.NotFound
            )
            is null
        )
        {
            return
            [
                new("The demo device was skipped: this API process is part of a cluster, or Push:Demo is false.", []),
            ];
        }

        var tokenResponse = await demo.Server.SendAsync(HttpMethod.Post, $"/api/users/{PortalUserId}/tokens");
        var token = (string)tokenResponse!["token"]!;
        if (savedDevice is null)
        {
            using var key = ECDiffieHellman.Create(ECCurve.NamedCurves.nistP256);
            var subscription = new
            {
                endpoint = $"https://{DemoPushSender.Host}/{device}",
                keys = new
                {
                    p256dh = Base64Url.EncodeToString(
                        EcPoints.Encode(key.ExportParameters(includePrivateParameters: false).Q)
                    ),
                    auth = Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(16)),
                },
            };
            await demo.Server.SendAsync(HttpMethod.Post, "/push/subscriptions", subscription, token);
            demo.Links.Save(DeviceLink, device);
        }

        await demo.Server.SendAsync(
            HttpMethod.Post,
            "/api/notifications",
            new
            {
                user = PortalUserId,
                origin = "demo",
                summary = "Votre permis est prêt / Your permit is ready",
                body = "Apportez une pièce d'identité.\nBring an identity card.",
                url = "https://www.example.org/",
                actions = new[] { new { action = "ack", title = "OK" } },
            }
        );
        return
        [
            new(
                "Notifications for a portal user:",
                [
                    ($"{demo.Url}/notifications#token={token}", "the user's notification page (valid for one hour)"),
                    ($"{demo.Url}{DemoDevices.PathPrefix}{device}", "the simulated device"),
                ]
            ),
        ];
    }

    public void AddSimulators(IServiceCollection services)
    {
        if (services.GetSettings<PushOptions>().Demo is not false)
        {
            services.AddSingleton<DemoDevices>();
            services.AddSingleton<PushSender>();
            services.Replace(ServiceDescriptor.Singleton<IPushSender, DemoPushSender>());
        }
    }

    public void UseSimulators(WebApplication app) =>
        app.UseDemoSwitch(DemoDevices.PathPrefix.TrimEnd('/'), app.Services.GetRequiredService<PushOptions>().Demo);

    public void MapSimulators(WebApplication app)
    {
        if (app.Services.GetService<DemoDevices>() is { } devices)
        {
            app.MapGet(DemoDevices.PathPrefix + "{id}", (HttpContext http, string id) =>
                    devices.RenderDevicePage(http, id)
                )
                .ExcludeFromDescription();
        }
    }
}
