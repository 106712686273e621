using Actors.Privacy;
using static Actors.Operations.FindingLevel;

namespace Actors.Api.Operations;

/// <summary>Reports erasures of personal data that keep failing.</summary>
internal sealed class ErasureStatusCheck(ErasureStore erasures) : StatusCheck(order: 900)
{
    public override async Task<StoredStatus> ReadStoredAsync(
        StoredStatus stored,
        CancellationToken cancellationToken
    ) => stored with { FailingErasures = await erasures.CountFailingAsync(cancellationToken) };

    public override IEnumerable<Finding> Evaluate(StatusReport status)
    {
        if (status.Stored is { FailingErasures: > 0 and var count })
        {
            yield return Findings.Create(
                StatusSubjects.PersonalData,
                Warning,
                TranslatablePlural("{count} erasure keeps failing.", "{count} erasures keep failing.", count),
                JoinSentences([
                    Translatable("A record that cannot be erased is withheld meanwhile."),
                    Translatable(
                        "Search the log for ErasureJob (in a cluster, the silos’ logs). Retries are automatic."
                    ),
                ])
            );
        }
    }
}
