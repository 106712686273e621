namespace Actors.Api.StaffConsole;

/// <summary>One of the <see cref="AddressFilters"/>. Bind a control to its <see cref="Value"/>.</summary>
public sealed class AddressFilter<T>(Func<T> read, Action<T> write, Action updateAddress)
{
    public T Value
    {
        get => read();
        set
        {
            write(value);
            updateAddress();
        }
    }

    /// <summary>
    /// Sets a value that the page chose, such as today. It enters the address only once the user changes a filter, so
    /// that a bookmark of the plain page does not keep it.
    /// </summary>
    public void Suggest(T value) => write(value);
}
