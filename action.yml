name: Faultline
description: Inject faults into a compose project in a deterministic simulator, and check that it recovers.
branding:
  icon: activity
  color: red

inputs:
  arguments:
    description: >-
      Arguments of `faultline test`, such as `--time-limit 10m -- pytest tests/e2e`. Quotes group words, and nothing is
      expanded.
    default: ""
  working-directory:
    description: Directory of the project.
    default: .
  faultline:
    description: Path or name of an installed `faultline` command. By default, the action builds its own version.
    default: ""

outputs:
  exit-code:
    description: 0 if the project recovers, 1 with a new finding, 2 for invalid input, 3 if it is undecided.
    value: ${{ steps.test.outputs.exit-code }}
  results:
    description: Directory with test.html, test.md, test.json, junit.xml, faultline.sarif and the runs.
    value: ${{ steps.test.outputs.results }}

runs:
  using: composite
  steps:
    - name: Identify the source of Faultline
      id: source
      if: inputs.faultline == ''
      shell: bash
      run: '"$GITHUB_ACTION_PATH/eng/action" identify'
    - name: Install .NET
      if: inputs.faultline == ''
      uses: actions/setup-dotnet@v5
      with:
        dotnet-version: 10.0.x
    - name: Restore Faultline from the cache
      id: cache
      if: inputs.faultline == ''
      uses: actions/cache/restore@v4
      with:
        path: ${{ steps.source.outputs.directory }}
        key: ${{ steps.source.outputs.key }}
    - name: Build Faultline
      if: inputs.faultline == '' && steps.cache.outputs.cache-hit != 'true'
      shell: bash
      run: '"$GITHUB_ACTION_PATH/eng/action" build'
    # Before the test, because a job with a finding would not save it afterwards.
    - name: Save Faultline in the cache
      if: inputs.faultline == '' && steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@v4
      with:
        path: ${{ steps.source.outputs.directory }}
        key: ${{ steps.source.outputs.key }}
    - name: Provide a browser
      shell: bash
      run: '"$GITHUB_ACTION_PATH/eng/action" browser'
    - name: Test the project
      id: test
      shell: bash
      env:
        ACTION_ARGUMENTS: ${{ inputs.arguments }}
        ACTION_DIRECTORY: ${{ inputs.working-directory }}
        ACTION_COMMAND: ${{ inputs.faultline }}
      run: '"$GITHUB_ACTION_PATH/eng/action" test'
