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
    OrganisationProvider organisation,
    AuditTrail audit,
    TimeProvider time
)
{
    /// <summary>
    /// The user id under which administrators subscribe their browser to receive a test notification.
    /// </summary>
    public const string TestUserId = "console-test";
    private const int MaxConcurrentSilos = 16;
    private const int MaxAddressLength = 254;
    private const int PushTtlSeconds = 60;
    private static readonly TimeSpan s_pushTimeout = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan s_pushPollInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>Returns a page of the effective settings of a process.</summary>
    /// <param name="configuredOnly">True to omit the settings that were not configured explicitly.</param>
    public async Task<ListPage<SettingInfo>> ListSettingsAsync(
        Caller caller,
        string process,
        bool configuredOnly,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var settings = await GetSettingsAsync(caller, process, cancellationToken);
        return settings
            .Where(setting => !configuredOnly || setting.Sources.Count > 0)
            .Page(query, setting => $"{setting.Name} {setting.Value}");
    }

    /// <summary>Returns all effective settings of a process.</summary>
    public async Task<IReadOnlyList<SettingInfo>> GetSettingsAsync(
        Caller caller,
        string process,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(Scopes.Admin);
        var settings =
            process == ProcessInfo.CurrentName
                ? localSettings.All
                : await processes.ReadSettingsAsync(process, cancellationToken)
                    ?? throw new ProblemException(
                        Problem.NotFound,
                        Translatable("This process is not running. Choose another.")
                    );
        return [.. settings];
    }

    public Task<Finding[]> TestMailAsync(Caller caller, TestMailRequest test) =>
        audit.DoAsync(caller, Scopes.Admin, ColumnText.Truncate(test.To ?? ""), () =>
            test.To is { Length: <= MaxAddressLength } to && MailAddresses.IsValid(to)
                ? TestEachSiloAsync(async probe => [await probe.TestMailAsync(to)])
                : throw new ProblemException(
                    Problem.Invalid,
                    Translatable("Enter an email address such as ada@example.org.")
                )
        );

    public Task<Finding[]> TestBbbAsync(Caller caller) =>
        audit.DoAsync(caller, Scopes.Admin, "", () => TestEachSiloAsync(probe => probe.TestBbbAsync()));

    public Task<Finding[]> TestPushAsync(Caller caller, TestPushRequest test) =>
        audit.DoAsync(caller, Scopes.Admin, ColumnText.Truncate(test.User ?? ""), async () =>
        {
            if (!Ids.IsValidUserOrGroupId(test.User))
            {
                throw new ProblemException(Problem.Invalid, Translatable("Enter a user ID of 1 to 128 characters."));
            }

            var user = grains.GetUserGrain(test.User!);
            var devices = await user.GetDevicesAsync();
            var findings = await Task.WhenAll(
                devices.Where(device => device.IsOn).Select(device => TestDeviceAsync(user, device))
            );
            return findings
                .DefaultIfEmpty(
                    Findings.Create(
                        test.User!,
                        Warning,
                        Translatable("Nothing was sent because this user has no enabled device."),
                        Translatable("Subscribe a test device, or enter another user.")
                    )
                )
                .ToArray();
        });

    /// <summary>Creates a link to the page on which a browser subscribes as <see cref="TestUserId"/>.</summary>
    public Task<string> CreateTestLinkAsync(Caller caller, CancellationToken cancellationToken) =>
        audit.DoAsync(caller, Scopes.Admin, TestUserId, async () =>
        {
            var created = await notifications.CreateUserTokenAsync(caller, TestUserId, cancellationToken);
            return $"/notifications#token={created.Token}";
        });

    private static LocalizableText GetRemedy(DeliveryInfo? delivery) =>
        delivery switch
        {
            null or { State: DeliveryState.Pending } => Translatable(
                "The notification is still queued. See the Status page."
            ),
            { State: DeliveryState.Gone } => Translatable("The subscription has ended. Subscribe the device again."),
            { State: DeliveryState.Failed, Attempts: 0 } => Translatable(
                "This push service is not allowed. Check Push:AllowedHosts."
            ),
            { LastStatus: null or 0 } => Translatable(
                "The push service cannot be reached. Allow outbound HTTPS in the firewall."
            ),
            { LastStatus: 406 or 408 or 429 or >= 500 } => Translatable(
                "The push service is busy or down. Try again later."
            ),
            _ => Translatable(
                "Check Push:Subject and the server’s clock. If the keys " + "were changed, subscribe the device again."
            ),
        };

    /// <summary>Runs a test on every active silo, because each silo has its own settings and network access.</summary>
    private async Task<Finding[]> TestEachSiloAsync(Func<IProbeGrain, Task<ImmutableArray<Finding>>> test)
    {
        var findings = new List<Finding>();
        var hosts = await GetManagementGrain().GetHosts(onlyActive: true);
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
                // Ask Orleans to activate the probe grain on this silo. The placement hint applies only to a new
                // activation, so use a new grain key. RequestContext drops the hint when this method returns.
                RequestContext.Set(IPlacementDirector.PlacementHintKey, silo);
                return await test(grains.GetProbeGrain(Guid.NewGuid()));
            }
            catch (Exception exception) when (Outages.IsOutage(exception))
            {
                return
                [
                    Findings.Create(
                        $"{silo.Endpoint}",
                        Error,
                        Translatable("This silo did not finish the test."),
                        Translatable("See the Status page."),
                        exception.GetType().Name
                    ),
                ];
            }
        }
    }

    private IManagementGrain GetManagementGrain()
    {
        try
        {
            return grains.GetGrain<IManagementGrain>(0);
        }
        catch (ArgumentException exception) when (exception.ParamName is null)
        {
            // An API process learns the grain types from the first silo that it reaches.
            throw new SiloUnavailableException("No silo is known yet.", exception);
        }
    }

    /// <summary>
    /// Sends a test notification through the regular queue and polls for the result of the first attempt.
    /// </summary>
    private async Task<Finding> TestDeviceAsync(IUserGrain user, DeviceInfo device)
    {
        var name = device.Name ?? device.Label;
        var language = organisation.Current.DefaultLanguage;
        var startedAt = time.GetUtcNow();
        var outcome = await user.SendTestNotificationAsync(
            device.Id,
            new NotificationContent(
                "test",
                language.L("Test notification"),
                language.L("Notifications work on this device."),
                Url: null,
                Icon: null,
                Image: null,
                language.Code,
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
            return Findings.Create(
                name,
                Warning,
                Translatable("Nothing was sent because the limit is five tests a minute."),
                Translatable("Try again in a minute.")
            );
        }

        DeliveryInfo? delivery;
        do
        {
            await Task.Delay(s_pushPollInterval, time);
            delivery = (await deliveries.ListAsync(notification, 1, CancellationToken.None)).FirstOrDefault();
        } while (delivery?.State is DeliveryState.Pending && time.GetUtcNow() - startedAt < s_pushTimeout);

        var detail = delivery?.LastStatus > 0 ? $"{device.Origin}, HTTP {delivery.LastStatus}" : device.Origin;
        if (delivery?.Reason is { } reason)
        {
            detail = $"{detail}: {reason}";
        }

        return delivery?.State is DeliveryState.Sent
            ? Findings.Create(
                name,
                Ok,
                Translatable("The push service accepted the notification."),
                Translatable("Check that it appears on the device."),
                detail
            )
            : Findings.Create(
                name,
                Error,
                Translatable("The push service did not accept the notification."),
                GetRemedy(delivery),
                detail
            );
    }
}
