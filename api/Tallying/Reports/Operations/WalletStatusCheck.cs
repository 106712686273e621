using Actors.Api.Operations;
using static Actors.Operations.FindingLevel;

namespace Actors.Api.Tallying.Reports;

/// <summary>Warns before the certificate that signs Wallet passes expires.</summary>
internal sealed class WalletStatusCheck(WalletFile wallet) : StatusCheck(order: 1010, TallyingProduct.Module)
{
    public override StatusReport ReadLocal(StatusReport status) =>
        status.With(new WalletStatus(wallet.CertificateExpiresAt));

    public override IEnumerable<Finding> Evaluate(StatusReport status)
    {
        const int NoticeDays = 30;
        if (
            status.Get<WalletStatus>().WalletCertificateExpiresAt is not { } expiry
            || expiry > status.At.AddDays(NoticeDays)
        )
        {
            yield break;
        }

        var message =
            expiry > status.At
                ? Translatable("The certificate for Wallet passes expires within {days} days.", NoticeDays)
                : Translatable("The certificate for Wallet passes has expired, so tickets no longer offer them.");
        yield return Findings.Create(
            TallyingSubjects.Campaigns,
            Warning,
            message,
            Translatable("Renew it with Apple, replace the file in Wallet:Certificate, and restart Actors.")
        );
    }
}

/// <summary>The state of Wallet passes, as a part of <see cref="StatusReport"/>.</summary>
/// <param name="WalletCertificateExpiresAt">
/// When the certificate that signs Wallet passes expires, or null if there is none.
/// </param>
internal sealed record WalletStatus(DateTimeOffset? WalletCertificateExpiresAt);
