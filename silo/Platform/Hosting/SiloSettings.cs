using Actors.Mail;
using Actors.Meetings;
using Actors.Notifications;
using Actors.Organisations;
using Actors.Permits;
using Actors.Printing;
using Actors.Tallying;
using Actors.Webhooks;

namespace Actors.Silo.Hosting;

/// <summary>The settings that a dedicated silo process accepts.</summary>
public static class SiloSettings
{
    public static SettingsCatalog Create() =>
        new SettingsCatalog()
            .Add<DataOptions>()
            .Add<ConnectionStringsOptions>()
            .Add<SecretsOptions>()
            .Add<ClusterOptions>()
            .Add<MailOptions>(MailTemplates.Validate)
            .Add<OtlpOptions>()
            .Add<PrometheusOptions>()
            .Add<TallyingOptions>()
            .Add<PrintingOptions>()
            .Add<PublicOptions>()
            .Add<OrganisationOptions>()
            .Add<MeetingOptions>()
            .Add<PushOptions>()
            .Add<PermitOptions>()
            .Add<WebhookOptions>()
            .AddFrameworkSettings("Logging", "Environment", "ContentRoot", "ApplicationName", "ShutdownTimeoutSeconds")
            .AddRemovedSettings(
                "Bbb:IdlePollInterval",
                "Bbb:Patience",
                "Permits:FanOut",
                "Permits:SweepInterval",
                "Print:MaxWaiting",
                "Print:PairingTime",
                "Print:ProbeTime",
                "Push:FanOut",
                "Push:GiveUpAfter",
                "Push:MaxDevices",
                "Push:MaxRetryDelay",
                "Push:RetryDelay",
                "Push:SweepInterval",
                "Push:Window",
                "Tally:AttendeeListTimeout",
                "Tally:BulkScanWait",
                "Tally:CounterInterval",
                "Tally:CountsInterval",
                "Tally:FanOut",
                "Tally:LateAfter",
                "Tally:PushInterval",
                "Tally:PushPageSize",
                "Tally:RecentEvents",
                "Tally:RecentWindow",
                "Tally:SyncSpan"
            );
}
