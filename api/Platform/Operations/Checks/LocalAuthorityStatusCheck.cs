using Actors.Api.Https;

namespace Actors.Api.Operations;

/// <summary>Reports a local certificate authority whose rights are too broad, until no phone trusts it.</summary>
/// <remarks>An unused one counts too, because phones may still trust it, and its key is in the data folder.</remarks>
internal sealed class LocalAuthorityStatusCheck(LocalAuthority authority) : StatusCheck(order: 172)
{
    public override StatusReport ReadLocal(StatusReport status) => status with { Authority = authority.ReadState() };

    public override IEnumerable<Finding> Evaluate(StatusReport status)
    {
        if (status.Authority.Broad is not null)
        {
            yield return Findings.Create(
                StatusSubjects.Https,
                FindingLevel.Warning,
                Translatable("The certificate authority that phones install has more rights than it needs."),
                Translatable("Once the phones have synced, an administrator replaces it on the status page.")
            );
        }
        else if (status.Authority.Replaced is not null)
        {
            yield return Findings.Create(
                StatusSubjects.Https,
                FindingLevel.Warning,
                Translatable("Phones may still trust the certificate authority that was replaced."),
                Translatable("Remove it from each phone. The status page shows administrators the steps.")
            );
        }
    }
}
