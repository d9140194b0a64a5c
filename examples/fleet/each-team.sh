#!/usr/bin/env bash
# Runs a command for each team, in the team's workspace: ./each-team.sh terraform plan
shopt -s nullglob
workspaces=$(terraform workspace list) || exit 1
result=0

for file in teams/*; do
  if [[ $file != *.yaml && $file != *.md ]]; then
    echo "Error: $file would be ignored. The topics of a team belong in teams/TEAM.yaml."
    result=1
  fi
done

for file in teams/*.yaml; do
  TF_WORKSPACE=$(basename "$file" .yaml)
  export TF_WORKSPACE
  echo "=== $TF_WORKSPACE"
  "$@" || result=1
done

# Deleting a team's file would leave its topics unmanaged.
for TF_WORKSPACE in ${workspaces//\*/}; do
  export TF_WORKSPACE
  [ -e "teams/$TF_WORKSPACE.yaml" ] && continue
  state=$(terraform state pull) || result=1
  if [[ $state == *'"kafkastorage_topic"'* ]]; then
    echo "Error: teams/$TF_WORKSPACE.yaml is missing, but the workspace $TF_WORKSPACE has topics."
    result=1
  fi
done
exit "$result"
