namespace Faultline.Programs.Files;

/// <summary>The simulated files that a process has opened, by descriptor.</summary>
internal sealed class DescriptorTable
{
    private OpenFile?[] _files = [];
    private int _processes = 1;

    /// <summary>Gets the number of descriptors that can refer to a simulated file.</summary>
    public int Count => _files.Length;

    /// <summary>Gets or sets the file behind a descriptor; null if it is the kernel's.</summary>
    public OpenFile? this[int descriptor]
    {
        get => (uint)descriptor < (uint)_files.Length ? _files[descriptor] : null;
        set
        {
            if (descriptor < 0 || (value is null && descriptor >= _files.Length)) return;
            if (descriptor >= _files.Length) Array.Resize(ref _files, descriptor + 64);
            var former = _files[descriptor];
            value?.AddReference();
            _files[descriptor] = value;
            former?.RemoveReference();
        }
    }

    /// <summary>Gets the first descriptor of a file; null if it has none here.</summary>
    public int? Find(OpenFile file) => Array.IndexOf(_files, file) is var descriptor and >= 0 ? descriptor : null;

    /// <summary>Gets the table for a process that shares this one.</summary>
    public DescriptorTable Share()
    {
        _processes++;
        return this;
    }

    /// <summary>Gets a copy for a new process.</summary>
    public DescriptorTable Copy()
    {
        var copy = new DescriptorTable { _files = [.. _files] };
        foreach (var file in _files) file?.AddReference();
        return copy;
    }

    /// <summary>Gets a table that no other process has.</summary>
    public DescriptorTable Own()
    {
        if (_processes == 1) return this;
        _processes--;
        return Copy();
    }

    /// <summary>Closes all files once no process has the table.</summary>
    public void Release()
    {
        Invariant.Holds(_processes > 0, $"each process releases its descriptors once: {_processes} have them");
        if (--_processes > 0) return;
        for (var i = 0; i < _files.Length; i++) this[i] = null;
    }
}
