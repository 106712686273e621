using Actors.Privacy;

namespace Actors.Tallying.Privacy;

/// <summary>Lets the erasure job anonymise or delete campaigns, and repeat that after a restore. IDs are slugs.</summary>
internal sealed class CampaignErasureHandler(CampaignErasure erasure, CampaignEraser eraser, CampaignStore campaigns)
    : IPersonalDataHandler
{
    public string Kind => CampaignErasureKinds.Get(erasure);

    public LocalizableText Title =>
        erasure == CampaignErasure.Deletion ? Translatable("Deleted event") : Translatable("Anonymised event");

    public bool IsAboutPerson => false;

    public Task<IReadOnlyList<PersonalRecord>> FindAsync(PersonQuery query, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<PersonalRecord>>([]);

    public Task<IReadOnlyList<PersonalDataSection>?> ExportAsync(string id, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<PersonalDataSection>?>(null);

    public async Task<RecordTraces> FindTracesAsync(string id, CancellationToken cancellationToken)
    {
        var readers = await campaigns.ListReadersAsync(id, cancellationToken);
        var ids = readers.Select(reader => ReaderRules.GetPublicId(reader.Id)).ToList();
        return new RecordTraces
        {
            Webhooks = [new WebhookTrace("tally.", "campaign", id)],
            Audit =
            [
                .. ids.Select(reader => new AuditTrace(TallyAuditSubjects.Reader(reader), KeepsId: true)),
                .. ids.Select(reader => new AuditTrace(AuditSubject.Actor(TallyAuditSubjects.GetActorId(reader)))),
            ],
        };
    }

    public Task<bool> EraseAsync(string id, CancellationToken cancellationToken) =>
        eraser.EraseAsync(id, erasure, cancellationToken);
}
