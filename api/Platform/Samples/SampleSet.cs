namespace Actors.Api.Samples;

/// <summary>One generation of sample data. All of its IDs follow from the seed, so every step can be repeated.</summary>
/// <param name="Seed">A random value. It is secret, because credentials are derived from it.</param>
/// <param name="AddedModules">The names of the modules whose samples are complete.</param>
public sealed record SampleSet(
    Guid Seed,
    DateTimeOffset CreatedAt,
    string LanguageCode,
    ImmutableArray<string> AddedModules,
    bool IsBeingRemoved = false
)
{
    public Language GetLanguage() => Languages.Find(LanguageCode) ?? Language.English;

    public Guid DeriveUuid(string purpose) =>
        new(HMACSHA256.HashData(Seed.ToByteArray(), Encoding.UTF8.GetBytes(purpose)).AsSpan(0, 16));

    /// <summary>Returns an ID that <see cref="SampleIds"/> recognises.</summary>
    public string DeriveId(string purpose) => SampleIds.Create(DeriveUuid(purpose));
}
