using Actors.Api.Https;
using static Actors.Operations.FindingLevel;

namespace Actors.Api.Operations;

/// <summary>
/// Checks the TLS certificates that Actors serves from files. It cannot see the certificate of a proxy.
/// </summary>
internal sealed class CertificateStatusCheck(CertificateFiles files) : StatusCheck(order: 170)
{
    private static readonly TimeSpan s_maxNotice = TimeSpan.FromDays(21);

    public override bool KeepsNames => true;

    public override StatusReport ReadLocal(StatusReport status) => status with { Certificates = files.States };

    public override IEnumerable<Finding> Evaluate(StatusReport status)
    {
        foreach (var certificate in status.Certificates)
        {
            if (certificate.Problem is { } problem)
            {
                yield return Findings.Create(
                    StatusSubjects.Https,
                    Warning,
                    Translatable(
                        "The file of the TLS certificate cannot be loaded, so the previous one is still in use."
                    ),
                    Translatable(
                        "Check that Actors can read the certificate and its key, and that they belong together."
                    ),
                    $"{certificate.Path}: {problem}"
                );
            }

            if (certificate is not { ValidFrom: { } from, ValidUntil: { } until })
            {
                continue;
            }

            // ACME clients renew when a third of the lifetime is left, which for some certificates is two days.
            var quarter = (until - from) / 4;
            var notice = quarter < s_maxNotice ? quarter : s_maxNotice;
            var remaining = until - status.At;
            if (remaining < notice)
            {
                yield return Findings.Create(
                    StatusSubjects.Https,
                    remaining < notice / 3 ? Error : Warning,
                    remaining > TimeSpan.Zero
                        ? Translatable("The TLS certificate expires at {time}.", FormatUtc(until))
                        : Translatable(
                            "The TLS certificate expired at {time}, so browsers refuse to connect.",
                            FormatUtc(until)
                        ),
                    Translatable("Renew it. Actors loads the new files without a restart."),
                    certificate.Path
                );
            }
        }
    }
}
