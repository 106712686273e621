namespace Actors.Tallying.Ticketing;

/// <summary>The sign-up answers that some tickets show, under the keys of their <see cref="ShownDetails"/>.</summary>
public sealed class ShownAnswers(ILookup<Guid, TextPair> byCertificate)
{
    /// <summary>Returns a ticket's answer for a key, or an empty string.</summary>
    public string Find(Guid certificate, string key) =>
        byCertificate[certificate].FirstOrDefault(answer => answer.Key == key)?.Value ?? "";

    /// <summary>Completes a ticket's details. Its own value comes first, so that staff can correct an answer.</summary>
    public ImmutableArray<TextPair> AddTo(Guid certificate, ImmutableArray<TextPair> details)
    {
        foreach (var answer in byCertificate[certificate])
        {
            if (!details.Any(own => own.Key == answer.Key && !string.IsNullOrWhiteSpace(own.Value)))
            {
                details = details.SetField(answer.Key, answer.Value);
            }
        }

        return details;
    }
}
