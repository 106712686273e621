using Actors.Api.Samples;

namespace Actors.Api.Printing;

/// <summary>A member, and a terminal that shows that member's files on its screen.</summary>
internal sealed class PrintingSample(
    IGrainFactory grains,
    TokenService tokens,
    AccessExpiryService accessExpiry,
    MemberDirectory members,
    MemberRemover remover
) : IModuleSample
{
    /// <summary>The print page sends this surname with the number in its link.</summary>
    private const string Surname = "SAMPLE";

    public ProductModule Product => PrintingGrainModule.Product;

    /// <summary>Returns whether a terminal may print a file: either both are samples, or both are real.</summary>
    public static bool MayPrint(string terminal, PrintFileInfo file) =>
        SampleIds.IsSample(terminal) == SampleIds.IsSample(file.Owner?.UnionNumber);

    public async Task AddAsync(Caller caller, SampleSet samples)
    {
        var name = samples.GetLanguage().L("Sample terminal (no paper)");
        var origin = await accessExpiry.GetOriginAsync(caller, CancellationToken.None);
        await tokens.EnsureAsync(
            GetTerminal(samples),
            GetToken(samples),
            name,
            PrintScopes.QrTaskGet,
            origin,
            CancellationToken.None
        );
        await members.AddAsync(new NewMember(Surname, GetNumber(samples), StudentNumber: null), CancellationToken.None);
    }

    public async Task RemoveAsync(SampleSet samples)
    {
        await grains.GetTerminalGrain(GetTerminal(samples)).RemoveAsync();
        await tokens.RevokeAsync(GetTerminal(samples), CancellationToken.None);
        foreach (var member in await members.FindIdsByNumberAsync(GetNumber(samples), CancellationToken.None))
        {
            await remover.DeleteAsync(member, CancellationToken.None);
        }
    }

    public async Task<SampleGuide?> DescribeAsync(
        Caller caller,
        SampleSet samples,
        Language language,
        CancellationToken cancellationToken
    )
    {
        if (
            await tokens.FindCallerAsync(GetToken(samples), cancellationToken) is null
            || await members.FindIdsByNumberAsync(GetNumber(samples), cancellationToken) is []
        )
        {
            return null;
        }

        return new SampleGuide(
            Product.Name,
            language.L("Upload a file, then type its PIN at the sample terminal to see what it prints."),
            [
                new("upload", language.L("Upload a file"), $"{caller.BaseUrl}/print#sample={GetNumber(samples)}"),
                new(
                    "terminal",
                    language.L("Open the terminal"),
                    $"{caller.BaseUrl}/terminal#token={GetToken(samples)}"
                ),
            ]
        );
    }

    private static string GetTerminal(SampleSet samples) => samples.DeriveId("terminal");

    /// <summary>The terminal page recognises the prefix.</summary>
    private static string GetToken(SampleSet samples) => $"act_sample_{samples.DeriveUuid("terminal token"):N}";

    private static string GetNumber(SampleSet samples) => samples.DeriveId("member").ToUpperInvariant();
}
