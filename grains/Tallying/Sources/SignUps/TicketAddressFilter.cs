namespace Actors.Tallying.Sources;

/// <summary>Rules out the addresses that have no ticket, so that most confirmations need not search for one.</summary>
/// <remarks>
/// No index has the addresses. This keeps their hash codes and reads each change once, on one grain's scheduler.
/// </remarks>
internal sealed class TicketAddressFilter(string campaign, PlaceStore store)
{
    private readonly HashSet<int> _hashes = [];
    private Task _reading = Task.CompletedTask;
    private long _lastChange;

    public async Task<bool> MayHaveTicketAsync(string address)
    {
        if (_reading.IsCompleted)
        {
            _reading = ReadChangesAsync();
        }

        await _reading.WaitAsync(CancellationToken.None);
        return _hashes.Contains(Hash(address));
    }

    private static int Hash(string address) => StringComparer.OrdinalIgnoreCase.GetHashCode(address.Trim());

    private async Task ReadChangesAsync()
    {
        ImmutableArray<(long Change, string Address)> page;
        do
        {
            page = await store.ListAddressesAsync(campaign, _lastChange, CancellationToken.None);
            foreach (var (change, address) in page)
            {
                _hashes.Add(Hash(address));
                _lastChange = change;
            }
        } while (page.Length == PlaceStore.AddressesPerRead);
    }
}
