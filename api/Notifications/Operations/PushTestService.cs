using Actors.Http;
using static Actors.Operations.FindingLevel;

namespace Actors.Api.Notifications;

/// <summary>Sends test notifications, and explains why one was not delivered.</summary>
internal sealed class PushTestService(
    IGrainFactory grains,
    DeliveryReader deliveries,
    NotificationService notifications,
    OrganisationProvider organisation,
    StaffActions actions,
    TimeProvider time
)
{
    /// <summary>
    /// The user id under which administrators subscribe their browser to receive a test notification.
    /// </summary>
    public const string TestUserId = "console-test";
    private const int PushTtlSeconds = 60;
    private static readonly TimeSpan s_pushTimeout = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan s_pushPollInterval = TimeSpan.FromMilliseconds(200);

    public Task<Finding[]> TestPushAsync(Caller caller, TestPushRequest test) =>
        actions.RunAsync(
            caller,
            PushAudit.TestPush,
            Scopes.Admin,
            PushAuditSubjects.User(ColumnText.Truncate(test.User)),
            async () =>
            {
                if (!Ids.IsValidUserOrGroupId(test.User))
                {
                    throw ProblemException.ForField("user", Translatable("Enter a user ID of 1 to 128 characters."));
                }

                var user = grains.GetUserGrain(test.User);
                var devices = await user.GetDevicesAsync();
                var findings = await Task.WhenAll(
                    devices.Where(device => device.IsOn).Select(device => TestDeviceAsync(user, device))
                );
                return findings
                    .DefaultIfEmpty(
                        Findings.Create(
                            test.User,
                            Warning,
                            Translatable("Nothing was sent because this user has no enabled device."),
                            Translatable("Subscribe a test device, or enter another user.")
                        )
                    )
                    .ToArray();
            }
        );

    /// <summary>Creates a link to the page on which a browser subscribes as <see cref="TestUserId"/>.</summary>
    public Task<string> CreateTestLinkAsync(Caller caller, CancellationToken cancellationToken) =>
        actions.RunAsync(caller, PushAudit.CreateTestLink, Scopes.Admin, TestUserId, async () =>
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
            { LastStatus: 0, Reason: not OutboundFailures.Connection and var reason }
                when OutboundFailures.Describe(reason) is { } failure => failure,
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

    /// <summary>
    /// Sends a test notification through the regular queue and polls for the result of the first attempt.
    /// </summary>
    private async Task<Finding> TestDeviceAsync(IUserGrain user, DeviceInfo device)
    {
        var name = device.Name ?? device.Label;
        var language = organisation.Current.DefaultLanguage;
        var startedAt = time.GetUtcNow();
        var content = TestNotification.Create(language, startedAt, PushTtlSeconds);
        var outcome = await user.SendTestNotificationAsync(device.Id, content);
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
