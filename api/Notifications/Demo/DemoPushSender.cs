using Actors.Api.Demo;

namespace Actors.Api.Notifications;

/// <summary>Delivers Web Push messages to simulated devices. Messages for real devices go to the real sender.</summary>
internal sealed class DemoPushSender(PushSender sender, DemoDevices devices, DemoSwitch demo, PushOptions options)
    : IPushSender
{
    /// <summary>The host of simulated push endpoints. The <c>.invalid</c> domain is reserved (RFC 2606).</summary>
    public const string Host = PushEndpointRules.SimulatedHost;

    public Task<PushResponse> SendAsync(PushMessage message, CancellationToken cancellationToken)
    {
        if (message.Endpoint.Host != Host || !demo.IsEnabled(options.Demo))
        {
            return sender.SendAsync(message, cancellationToken);
        }

        devices.Receive(message.Endpoint.AbsolutePath.Trim('/'), message.Payload);
        return Task.FromResult(new PushResponse(PushAnswerKind.Accepted, StatusCodes.Status201Created));
    }
}
