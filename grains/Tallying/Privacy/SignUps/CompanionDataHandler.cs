using Actors.Privacy;

namespace Actors.Tallying.Privacy;

/// <summary>Finds, exports and erases a person whom someone else's form names, and who has no ticket yet.</summary>
/// <remarks>The ID has a hash of the name, because erasing one companion moves the others up.</remarks>
internal sealed class CompanionDataHandler(
    SignUpStore signUps,
    SignUpPageStore signUpPages,
    SignUpRecordStore records,
    ErasureStore erasures
) : IPersonalDataHandler
{
    public string Kind => "sign-up-companion";

    public LocalizableText Title => Translatable("Named in a sign-up form");

    public async Task<IReadOnlyList<PersonalRecord>> FindAsync(PersonQuery query, CancellationToken cancellationToken)
    {
        var match = new PersonMatch(query.Text);
        var forms = await records.SearchAsync(
            match.CreateFilter(),
            signUp => ListCompanions(signUp).Any(name => match.IsMatch([name])),
            cancellationToken
        );
        List<PersonalRecord> found = [];
        foreach (var signUp in forms)
        {
            var eventName = await GetEventNameAsync(signUp, cancellationToken);
            var names = ListCompanions(signUp).Where(name => match.IsMatch([name]));
            found.AddRange(names.Select(name => new PersonalRecord(GetId(signUp, name), name, [eventName], [])));
        }

        return [.. found.DistinctBy(record => record.Id).Take(IPersonalDataHandler.MaxResults + 1)];
    }

    /// <summary>The form's address and answers are its author's, so they are left out.</summary>
    public async Task<IReadOnlyList<PersonalDataSection>?> ExportAsync(string id, CancellationToken cancellationToken)
    {
        if (await ReadAsync(id, cancellationToken) is not [var (signUp, name), ..])
        {
            return null;
        }

        PersonalDataField[] fields =
        [
            new("campaign", Translatable("Event"), await GetEventNameAsync(signUp, cancellationToken)),
            new("time", Translatable("When"), signUp.CreatedAt),
            new("name", Translatable("Name"), name),
        ];
        return [new("companion", Title, [fields])];
    }

    /// <remarks>No email about a sign-up quotes a companion's name.</remarks>
    public Task<RecordTraces> FindTracesAsync(string id, CancellationToken cancellationToken) =>
        Task.FromResult(RecordTraces.None);

    public async Task<bool> EraseAsync(string id, CancellationToken cancellationToken)
    {
        var isDone = true;
        foreach (var (signUp, name) in await ReadAsync(id, cancellationToken))
        {
            isDone &= await records.TryRemoveCompanionAsync(signUp, name, cancellationToken);
        }

        return isDone;
    }

    /// <summary>Removes a person from a form, with an erasure of its own that a restore can repeat.</summary>
    public async Task EraseFromAsync(
        SignUp signUp,
        Func<string, bool> isPerson,
        string partOf,
        CancellationToken cancellationToken
    )
    {
        foreach (var id in ListCompanions(signUp).Where(isPerson).Select(name => GetId(signUp, name)))
        {
            await erasures.RequestAsync(Kind, id, cancellationToken, partOf);
            await EraseAsync(id, cancellationToken);
        }
    }

    /// <summary>The first name is the sign-up's own.</summary>
    private static IEnumerable<string> ListCompanions(SignUp signUp) => signUp.Names.Skip(1).Distinct();

    private static string GetId(SignUp signUp, string name)
    {
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes($"{signUp.FormId:N}:{name}"));
        return $"{signUp.Campaign}:{signUp.FormId:N}:{Convert.ToHexStringLower(hash, 0, 8)}";
    }

    /// <summary>Returns the form's sign-ups that name the person: one for each session.</summary>
    private async Task<List<(SignUp SignUp, string Name)>> ReadAsync(string id, CancellationToken cancellationToken) =>
        id.Split(':') is [var campaign, var uuid, _] && Guid.TryParse(uuid, out var form)
            ?
            [
                .. (await signUps.ListFormAsync(campaign, form, cancellationToken))
                    .SelectMany(ListCompanions, (signUp, name) => (signUp, name))
                    .Where(place => GetId(place.signUp, place.name) == id),
            ]
            : [];

    private async Task<string> GetEventNameAsync(SignUp signUp, CancellationToken cancellationToken) =>
        (await signUpPages.FindEventAsync(signUp.Campaign, cancellationToken))?.Name ?? signUp.Campaign;
}
