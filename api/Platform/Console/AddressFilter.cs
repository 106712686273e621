namespace Actors.Api.StaffConsole;

/// <summary>One of the <see cref="AddressFilters"/>. Bind a control to its <see cref="Value"/>.</summary>
public sealed class AddressFilter<T>(Func<T> read, Action<T> write)
{
    public T Value
    {
        get => read();
        set => write(value);
    }
}
