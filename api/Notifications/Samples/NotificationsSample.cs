using Actors.Api.Repeats;
using Actors.Api.Samples;
using Actors.Api.StaffConsole.Notifications;

namespace Actors.Api.Notifications;

/// <summary>A user with a simulated device, a notification that is delivered to it, and a weekly one.</summary>
internal sealed class NotificationsSample(
    IGrainFactory grains,
    UserDataStore data,
    MessageSchedule schedule,
    PublicOptions publicOptions,
    TimeProvider time
) : IModuleSample
{
    private const int TtlSeconds = 86_400;
    private const int MaxErasureBatches = 10;

    public ProductModule Product => NotificationsGrainModule.Product;

    public static string GetUser(SampleSet samples) => samples.DeriveId("user");

    public static Guid GetDeviceKey(SampleSet samples) => samples.DeriveUuid("device");

    public async Task AddAsync(Caller caller, SampleSet samples)
    {
        var language = samples.GetLanguage();
        var user = GetUser(samples);

        // Nothing is encrypted for this device, so its keys only need the usual lengths.
        var subscription = new PushSubscription(
            $"{SamplePushService.Origin}/{user}",
            P256dh: [.. new byte[65]],
            Auth: [.. new byte[16]],
            Expires: null
        );
        await grains
            .GetUserGrain(user)
            .SubscribeDeviceAsync(new(subscription, language.L("Sample device"), Replaces: null));

        var content = new NotificationContent(
            Origin: "sample",
            language.L("Sample: your document is ready"),
            language.L("Collect it at the town hall."),
            Url: null,
            Icon: null,
            Image: null,
            language.Code,
            Actions: [],
            TtlSeconds,
            Urgency.Normal,
            Topic: null,
            ValidFrom: null,
            ValidTo: null
        );
        var id = GetMessage(samples);
        var message = new SendMessage([.. Encoding.UTF8.GetBytes(id)], content, user, Users: [], Group: null);
        var reminder = content with { Summary = language.L("Sample: black bin tomorrow"), Body = "" };
        await schedule.AddDatesAsync(
            PushHistory.GetMessageReference(samples.DeriveId("series")),
            id,
            message with
            {
                Content = reminder,
            },
            PlanReminders(),
            CancellationToken.None
        );
        await grains.GetMessageGrain(id).SendAsync(message);
    }

    public async Task RemoveAsync(SampleSet samples)
    {
        var user = GetUser(samples);
        for (var batch = 0; batch < MaxErasureBatches; batch++)
        {
            if (
                await data.RemoveRecipientAsync(user, CancellationToken.None)
                && await grains.GetUserGrain(user).EraseAsync()
            )
            {
                return;
            }
        }

        throw new ProblemException(Problem.Conflict, Translatable("Try again in a few minutes."));
    }

    public async Task<SampleGuide?> DescribeAsync(
        Caller caller,
        SampleSet samples,
        Language language,
        CancellationToken cancellationToken
    )
    {
        if (await grains.GetMessageGrain(GetMessage(samples)).GetAsync() is null)
        {
            return null;
        }

        var device = $"{SampleDeviceEndpoint.PathPrefix}{GetDeviceKey(samples):N}";
        var delivery = NotificationLinks.GetMessageUrl(PushHistory.GetMessageReference(GetMessage(samples)));
        return new SampleGuide(
            Product.Name,
            language.L("See a notification on a simulated device, and follow its delivery."),
            [
                new("device", language.L("Open the device"), caller.BaseUrl + device),
                new("delivery", language.L("View the delivery"), caller.BaseUrl + delivery),
            ]
        );
    }

    private static string GetMessage(SampleSet samples) => samples.DeriveId("message");

    private SeriesPlan PlanReminders()
    {
        var zone = publicOptions.Zone;
        var tomorrow = DateOnly.FromDateTime(zone.ToLocalTime(time.GetUtcNow())).AddDays(1);
        var evenings = new RepeatDraft(tomorrow, new TimeOnly(18, 0), TimeOnly.MinValue)
        {
            Kind = RepeatKind.Weekly,
            LastDay = tomorrow.AddDays(21),
        };
        var rule = evenings.ToRule(zone)!;
        return new(rule, rule.Generate().Dates);
    }
}
