namespace Actors.Api.Printing;

/// <summary>Offers printing on the public start page once there is a real terminal.</summary>
internal sealed class PrintingStartPageCard(TerminalNames terminals) : IStartPageCard
{
    public ProductModule Product => PrintingGrainModule.Product;

    public async Task<bool> IsSetUpAsync(CancellationToken cancellationToken) =>
        (await terminals.LoadAllAsync(cancellationToken)).Keys.Any(id => !SampleIds.IsSample(id));
}
