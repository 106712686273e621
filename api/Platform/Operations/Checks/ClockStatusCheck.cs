using static Actors.Operations.FindingLevel;

namespace Actors.Api.Operations;

/// <summary>Reports a date that has jumped, a clock that was set back, and one with which devices disagree.</summary>
internal sealed class ClockStatusCheck(DateGuard dates, DeviceClocks devices) : StatusCheck(order: 120)
{
    private static readonly TimeSpan s_reportPeriod = TimeSpan.FromDays(1);

    public override bool KeepsNames => true;

    public override async Task<StoredStatus> ReadStoredAsync(
        StoredStatus stored,
        CancellationToken cancellationToken
    ) =>
        stored with
        {
            ExpectedTime = await dates.FindDoubtAsync(cancellationToken),
            ClockSetBack = await dates.FindSetBackAsync(cancellationToken),
        };

    public override StatusReport ReadLocal(StatusReport status) =>
        status with
        {
            DeviceTime = devices.FindDisagreement(),
        };

    protected override IEnumerable<Finding> EvaluateStored(StatusReport status, StoredStatus stored)
    {
        if (stored.ExpectedTime is { } expected)
        {
            yield return Findings.Create(
                StatusSubjects.Clock,
                Error,
                Translatable(
                    "The server’s date has jumped from {from} to {to}, so retention and scheduled tasks are paused.",
                    FormatUtc(expected),
                    FormatUtc(status.At)
                ),
                Translatable(
                    "If the clock is wrong, correct it. If Actors was stopped for that long, or you restored an old "
                        + "backup, confirm the date on the status page."
                )
            );
        }

        if (status.DeviceTime is { } device)
        {
            yield return DescribeDisagreement(status.At, device);
        }

        if (stored.ClockSetBack is { } setBack && (status.At - setBack.To).Duration() < s_reportPeriod)
        {
            yield return Findings.Create(
                StatusSubjects.Clock,
                Warning,
                Translatable(
                    "The server’s clock was set back from {from} to {to}.",
                    FormatUtc(setBack.From),
                    FormatUtc(setBack.To)
                ),
                Translatable(
                    "Doors keep working, but what was recorded before may show too late a time. If this happens "
                        + "again, check the server’s time synchronisation."
                )
            );
        }
    }

    /// <summary>A single device is as likely to be wrong as the server.</summary>
    private static Finding DescribeDisagreement(DateTimeOffset now, DeviceTime device) =>
        Findings.Create(
            StatusSubjects.Clock,
            device.DeviceCount > 1 ? Error : Warning,
            device.DeviceCount > 1
                ? Translatable(
                    "The server’s clock shows {time}, but most browsers and phones say that it is {other}.",
                    FormatUtc(now),
                    FormatUtc(device.Time)
                )
                : Translatable(
                    "The server’s clock shows {time}, but a browser or phone says that it is {other}.",
                    FormatUtc(now),
                    FormatUtc(device.Time)
                ),
            Translatable("Correct the clock that is wrong. Tickets and permits are checked against the server’s.")
        );
}
