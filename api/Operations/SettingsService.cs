using Actors.Api.Notifications;
using Orleans.Runtime.Placement;
using static Actors.Operations.FindingLevel;

namespace Actors.Api.Operations;

/// <summary>
/// Lists the settings in effect, and tests the connections for mail, Web Push and BigBlueButton. The tests run in the
/// silos, because the silos also send the real traffic.
/// </summary>
internal sealed class SettingsService(
    IGrainFactory grains,
    EffectiveSettings localSettings,
    ProcessStore processes,
    DeliveryStore deliveries,
    NotificationService notifications,
    AuditTrail audit,
    TimeProvider time
)
{
    /// <summary>The user id under which administrators subscribe a device for the push test.</summary>
    public const string TestUser = "console-test";
    private const int MaxConcurrentSilos = 16;
    private const int MaxAddressLength = 254;
    private const int PushTtlSeconds = 60;
    private static readonly TimeSpan s_pushTimeout = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan s_pushPollInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>Returns a page of the effective settings of a process.</summary>
    /// <param name="given">True to omit the settings that were not configured explicitly.</param>
    public async Task<ListPage<SettingInfo>> ListSettingsAsync(
        Caller caller,
        string process,
        bool given,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(Scopes.Admin);
        var settings =
            process == ProcessInfo.CurrentName
                ? localSettings.All
                : await processes.ReadSettingsAsync(process, cancellationToken)
                    ?? throw new ProblemException(Problem.NotFound, "No such process runs. Choose another.")
                    {
                        French = "Ce processus est arrêté. Choisissez-en un autre.",
                    };
        return settings
            .Where(setting => !given || setting.Sources.Count > 0)
            .Page(query, setting => $"{setting.Name} {setting.Value}");
    }

    public Task<Finding[]> TestMailAsync(Caller caller, MailTest test) =>
        audit.DoAsync(caller, Scopes.Admin, ColumnText.Truncate(test.To ?? ""), () =>
            test.To is { Length: <= MaxAddressLength } to && MailAddresses.IsValid(to)
                ? TestEachSiloAsync(async probe => [await probe.TestMailAsync(to)])
                : throw new ProblemException(Problem.Invalid, "Give an address such as ada@example.org.")
                {
                    French = "Indiquez une adresse comme ada@example.org.",
                }
        );

    public Task<Finding[]> TestBbbAsync(Caller caller) =>
        audit.DoAsync(caller, Scopes.Admin, "", () => TestEachSiloAsync(probe => probe.TestBbbAsync()));

    public Task<Finding[]> TestPushAsync(Caller caller, PushTest test) =>
        audit.DoAsync(caller, Scopes.Admin, ColumnText.Truncate(test.User ?? ""), async () =>
        {
            if (!Ids.IsValidUserOrGroupId(test.User))
            {
                throw new ProblemException(Problem.Invalid, "Give a user’s id of 1 to 128 characters.")
                {
                    French = "Indiquez un identifiant de 1 à 128 caractères.",
                };
            }

            var user = grains.GetUserGrain(test.User!);
            var devices = await user.GetDevicesAsync();
            var findings = await Task.WhenAll(
                devices.Where(device => device.IsOn).Select(device => TestDeviceAsync(user, device))
            );
            return findings
                .DefaultIfEmpty(
                    new Finding(
                        test.User!,
                        Warning,
                        new(
                            "Nothing was sent: no device of this user is switched on.",
                            "Rien n’a été envoyé : cet usager n’a aucun appareil activé."
                        ),
                        new(
                            "Subscribe a test device, or name another user.",
                            "Inscrivez un appareil d’essai, ou indiquez un autre usager."
                        )
                    )
                )
                .ToArray();
        });

    /// <summary>Creates a link to the page on which a browser subscribes as <see cref="TestUser"/>.</summary>
    public Task<string> CreateTestLinkAsync(Caller caller, CancellationToken cancellationToken) =>
        audit.DoAsync(caller, Scopes.Admin, TestUser, async () =>
        {
            var created = await notifications.CreateUserTokenAsync(caller, TestUser, cancellationToken);
            return $"/notifications#token={created.Token}";
        });

    private static Bilingual GetRemedy(DeliveryInfo? delivery) =>
        delivery switch
        {
            null or { State: DeliveryState.Pending } => new(
                "It still waits in the queue. See the page Status.",
                "Elle attend encore dans la file. Consultez la page État."
            ),
            { State: DeliveryState.Gone } => new(
                "The subscription has ended: subscribe the device again.",
                "L’abonnement a pris fin : inscrivez de nouveau l’appareil."
            ),
            { State: DeliveryState.Failed, Attempts: 0 } => new(
                "The settings forbid this push service: check Push:AllowedHosts.",
                "Les réglages interdisent ce service : vérifiez Push:AllowedHosts."
            ),
            { LastStatus: null or 0 } => new(
                "It cannot be reached: let the server out by HTTPS in the firewall.",
                "Il est injoignable : autorisez le HTTPS sortant dans le pare-feu."
            ),
            { LastStatus: 408 or 429 or >= 500 } => new(
                "It is busy or down: try again later.",
                "Il est surchargé ou en panne : réessayez plus tard."
            ),
            _ => new(
                "Check Push:Subject and the server’s clock. If the keys were changed, subscribe the device again.",
                "Vérifiez Push:Subject et l’horloge du serveur. Si les clés ont changé, inscrivez de nouveau l’appareil."
            ),
        };

    /// <summary>Runs a test on every active silo, because each silo has its own settings and network access.</summary>
    private async Task<Finding[]> TestEachSiloAsync(Func<IProbeGrain, Task<ImmutableArray<Finding>>> test)
    {
        var findings = new List<Finding>();
        var hosts = await grains.GetGrain<IManagementGrain>(0).GetHosts(onlyActive: true);
        foreach (var batch in hosts.Keys.Order().Chunk(MaxConcurrentSilos))
        {
            var results = await Task.WhenAll(batch.Select(TestSiloAsync));
            findings.AddRange(results.SelectMany(result => result));
        }

        return [.. findings];

        async Task<ImmutableArray<Finding>> TestSiloAsync(SiloAddress silo)
        {
            try
            {
                // Place the probe grain on this silo. A placement hint affects only new activations, so use a new grain
                // key. The hint needs no reset, because RequestContext changes end with this async method.
                RequestContext.Set(IPlacementDirector.PlacementHintKey, silo);
                return await test(grains.GetProbeGrain(Guid.NewGuid()));
            }
            catch (Exception exception) when (Outages.IsOutage(exception))
            {
                var message = new Bilingual("This silo did not finish the test.", "Ce silo n’a pas terminé l’essai.");
                return
                [
                    new(
                        $"{silo.Endpoint}",
                        Error,
                        message,
                        new("See the page Status.", "Consultez la page État."),
                        exception.GetType().Name
                    ),
                ];
            }
        }
    }

    /// <summary>
    /// Sends a test notification through the regular queue and polls for the result of the first attempt.
    /// </summary>
    private async Task<Finding> TestDeviceAsync(IUserGrain user, DeviceInfo device)
    {
        var name = device.Name ?? device.Label;
        var startedAt = time.GetUtcNow();
        var outcome = await user.TestDeviceAsync(
            device.Id,
            new NotificationContent(
                "test",
                "Essai / Test",
                "Cet appareil reçoit les notifications. This device receives notifications.",
                Url: null,
                Icon: null,
                Image: null,
                Locale: null,
                Actions: [],
                PushTtlSeconds,
                Urgency.High,
                Topic: null,
                ValidFrom: null,
                startedAt.AddSeconds(PushTtlSeconds)
            )
        );
        if (outcome.Notification is not { } notification)
        {
            return new(
                name,
                Warning,
                new(
                    "Nothing was sent: a user gets five tests a minute.",
                    "Rien n’a été envoyé : cinq essais par minute au plus."
                ),
                new("Try again in a minute.", "Réessayez dans une minute.")
            );
        }

        DeliveryInfo? delivery;
        do
        {
            await Task.Delay(s_pushPollInterval, time);
            delivery = (await deliveries.ListAsync(notification, 1, CancellationToken.None)).FirstOrDefault();
        } while (delivery?.State is DeliveryState.Pending && time.GetUtcNow() - startedAt < s_pushTimeout);

        var detail = delivery?.LastStatus > 0 ? $"{device.Origin}, HTTP {delivery.LastStatus}" : device.Origin;
        return delivery?.State is DeliveryState.Sent
            ? new(
                name,
                Ok,
                new("The push service took the notification.", "Le service push a accepté la notification."),
                new("Look for it on the device.", "Vérifiez qu’elle s’affiche sur l’appareil."),
                detail
            )
            : new(
                name,
                Error,
                new(
                    "The push service has not taken the notification.",
                    "Le service push n’a pas pris la notification."
                ),
                GetRemedy(delivery),
                detail
            );
    }
}
