namespace Actors.Api.Importing;

/// <summary>Lets cells with the same text share one string, because most columns repeat a few values.</summary>
/// <remarks>A text replaces the one in its slot, so that unique values do not make the pool grow.</remarks>
internal sealed class CellTextPool
{
    private const int SlotCount = 1 << 13;

    private readonly string?[] _slots = new string?[SlotCount];

    public string Share(string text)
    {
        ref var slot = ref _slots[text.GetHashCode(StringComparison.Ordinal) & (SlotCount - 1)];
        if (slot != text)
        {
            slot = text;
        }

        return slot;
    }
}
